# SPDX-License-Identifier: Apache-2.0
"""Uses the client in a changed interpreter: `environments.py ENVIRONMENT MOMENT NAME`."""

import errno
import importlib
import os
import queue
import select
import socket
import sys
import threading
import time

environment, moment, name = sys.argv[1:]


def like_windows():
    """Removes what Windows lacks, and lets sockets report the progress of `connect` as they do there."""
    importlib.import_module("asyncio")  # it chooses its modules by the platform's name

    class Socket(socket.socket):
        def connect_ex(self, address):
            return errno.EWOULDBLOCK if (code := super().connect_ex(address)) == errno.EINPROGRESS else code

        def send(self, *arguments):
            self.getpeername()  # ENOTCONN, also after a refusal
            return super().send(*arguments)

    def pair():
        with socket.create_server(("127.0.0.1", 0)) as server:
            return socket.create_connection(server.getsockname()), server.accept()[0]

    socket.socket, socket.socketpair = Socket, pair
    del os.fork, os.register_at_fork, os.pipe, os.getuid, select.poll, select.POLLIN, select.POLLOUT
    vars(socket).pop("MSG_NOSIGNAL", None)
    sys.modules["fcntl"] = None


def change(now):
    if now != moment:
        return
    if environment == "gevent":
        importlib.import_module("gevent.monkey").patch_all()
    elif environment == "eventlet":
        importlib.import_module("eventlet").monkey_patch()
    elif environment == "windows":
        like_windows()


def work():
    """Threads exclude each other, and a watch and a stale read see their work."""
    mutex, count = client.rlock(f"{name}/mutex"), client.value(f"{name}/{os.getpid()}")

    def increment():
        with mutex:
            before = count.get()
            time.sleep(0.02)
            count.set(before + 1)

    with count.watch() as watch:
        threads = [threading.Thread(target=increment) for _ in range(3)]
        for each in threads:
            each.start()
        for each in threads:
            each.join()
        assert count.get() == count.get.stale().value == 3
        assert [each.value for each in watch.poll()] == [1]


def fork():
    with client.dict(f"{name}/dict").cached(), client.dict(f"{name}/dict").register("parent", 1):
        if child := os.fork():
            assert os.waitpid(child, 0)[1] == 0
            return
        time.sleep(0.3)  # inherited greenlets get their turns
        assert not client.session_id
        change("in the child")
        try:
            hold.release()
        except holdfast.errors.LockLostError:
            work()
            client.close()
            os._exit(0)
        os._exit(1)


def manage():
    """The patch replaces the local objects from which a manager creates its own."""
    jobs, ready = queue.Queue(), threading.Event()
    jobs.put(1)
    for typeid, function in {"jobs": lambda: jobs, "ready": lambda: ready, "new": queue.Queue}.items():
        managers.SyncManager.register(typeid, function)
    with managers.Manager() as manager:
        assert not manager._is_hosting and manager.jobs().get() == 1
        bounded = manager.Queue(1)
        for each in bounded, manager.Queue(), manager.Queue(0), manager.Queue(-1), manager.new():
            each.put(1)
            assert each.full() == (each is bounded)
        for kind in "Lock", "RLock", "Condition", "Semaphore", "BoundedSemaphore":
            with (lock := getattr(manager, kind)()):
                assert "failed" not in str(lock)
            assert lock.acquire(False)
        assert (manager.Barrier(1).wait(), manager.Event().wait(0), manager.ready().is_set()) == (0, False, False)
        reader, writer = importlib.import_module("multiprocessing").Pipe(False)
        try:
            stored = manager.list([writer])
        except TypeError as error:
            assert environment in str(error)
        else:
            stored[0].send(1)
            assert reader.recv() == 1


async def with_asyncio():
    async with importlib.import_module("holdfast.aio").Client(connect_timeout=60) as other:
        assert await (await other.lock(name)).locked()


change("before the import")
holdfast = importlib.import_module("holdfast")
managers = importlib.import_module("holdfast._api" if environment == "windows" else "holdfast.managers")
change("after the import")
client = holdfast.Client(connect_timeout=60)
if (environment, moment) == ("gevent", "after the import"):
    sys.modules["gevent"].get_hub().threadpool.apply(client.connect)
with client.lock(name) as hold:
    change("in a session")
    work()
    if environment == "windows":
        sys.modules["asyncio"].run(with_asyncio())
        with socket.socket() as refusing:
            refusing.bind(("127.0.0.1", 0))
            try:
                holdfast.Client(f"127.0.0.1:{refusing.getsockname()[1]}", connect_timeout=0.2).connect()
            except ConnectionError as error:
                assert "ECONNREFUSED" in str(error)
    else:
        fork()
        manage()
print("done")
