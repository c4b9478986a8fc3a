# SPDX-License-Identifier: Apache-2.0
import importlib.util
import multiprocessing
import subprocess
import sys
from contextlib import closing

import pytest
from commands import add, counter, item, number, opened, put, take
from nodes import COMMAND, Cluster, admin, until

from holdfast import Client, errors
from holdfast._core import pb
from holdfast._core.settings import Settings
from holdfast._core.wire import Route
from holdfast.managers import Manager

PASSWORD = "a pässword for tests"


def change(cluster, **fields):
    settings = Settings.of(cluster.endpoints, **cluster.login)
    return admin(settings, "ChangeAccess", pb.AccessChange(**fields), pb.AccessChanged)


@pytest.fixture(scope="module")
def secure(tmp_path_factory):
    with closing(Cluster(tmp_path_factory.mktemp("tls"), 1)) as one:
        with one.config.open("a") as config:
            subprocess.run([COMMAND, "tls", "init", "--config", one.config], stdout=config, check=True)
        files = one.config.with_name("tls")
        one.login = {"ca": files / "ca.pem", "cert": files / "client-root.pem", "key": files / "client-root.key"}
        change(one.start(), add_user={"name": "root", "add_certificates": ["CN=root"], "password": PASSWORD})
        change(one, enable=True)
        yield one


def test_certificate_carries_large_values_from_a_forked_child(secure, connect, name):
    link, large = connect(secure.endpoints, **secure.login), bytes(range(256)) * 4000
    queue = opened(link, name, queue={})
    child = multiprocessing.get_context("fork").Process(target=link.call, args=[put(queue, large)])
    child.start()
    assert item(link.call(take(queue), waits=True)) == large
    child.join()


def test_tls_passes_a_relay(secure, connect):
    link, relayed = connect(secure.endpoints, **secure.login), Route(secure.endpoints, secure.endpoints)
    link.keeper.search.next = lambda now: relayed
    assert link.connect().id


@pytest.mark.parametrize(("library", "patch"), [("gevent.monkey", "patch_all"), ("eventlet", "monkey_patch")])
def test_tls_works_after_a_patch_that_follows_the_import(secure, library, patch):
    if not importlib.util.find_spec(library.partition(".")[0]):
        pytest.skip(f"needs {library}")
    login = {name: str(file) for name, file in secure.login.items()}
    program = f"from holdfast import Client; import {library}; {library}.{patch}(); "
    program += f"Client({secure.endpoints!r}, connect_timeout=60, **{login}).objects()"
    subprocess.run([sys.executable, "-c", program], check=True)


def test_password(secure, connect):
    assert connect(secure.endpoints, ca=secure.login["ca"], user="root", password=PASSWORD).connect().id


def test_session_continues_with_the_new_token_in_its_file(secure, connect, name, tmp_path):
    old, new = (change(secure, add_token={"user": "root", "ttl_millis": 3_600_000}) for _ in range(2))
    (file := tmp_path / "token").write_text(old.token + "\n")
    link = connect(secure.endpoints, ca=secure.login["ca"], token_file=file)
    value, session, stream = counter(link, name), link.session, link.keeper._stream
    file.write_text(new.token)
    change(secure, revoke_token=old.revision)
    until(lambda: link.keeper._stream is not stream)
    assert number(session.call(add(value))) == 1


def test_link_opens_a_session_by_itself_after_a_late_token(secure, connect, tmp_path):
    old, new = (change(secure, add_token={"user": "root", "ttl_millis": 3_600_000}) for _ in range(2))
    (file := tmp_path / "token").write_text(old.token)
    link = connect(secure.endpoints, ca=secure.login["ca"], token_file=file, connect_timeout=float("inf"))
    session = link.connect()
    change(secure, revoke_token=old.revision)
    until(lambda: session.ended)
    with pytest.raises(errors.AuthenticationError):
        link.connect()
    file.unlink()
    until(lambda: "cannot be read" in str(link.keeper.search.results.copy()))
    file.write_text(new.token)
    until(lambda: link.session.id)


@pytest.mark.parametrize("login", [{}, {"token": "wrong"}])
def test_wrong_credentials_are_refused(secure, connect, login):
    with pytest.raises(errors.AuthenticationError):
        connect(secure.endpoints, ca=secure.login["ca"], **login).connect()


@pytest.mark.parametrize(("tls", "cause"), [(True, "certificate verify failed"), (False, "TLS")])
def test_wrong_tls_setting_is_named(secure, connect, tls, cause):
    link = connect(secure.endpoints, tls=tls, connect_timeout=0.3)
    until(lambda: cause in str(pytest.raises(errors.ClusterUnavailableError, link.connect).value))


def test_manager_shares_objects_with_the_rights_for_its_prefix(secure):
    rights = pb.RIGHT_READ, pb.RIGHT_WRITE, pb.RIGHT_CREATE, pb.RIGHT_MANAGE
    change(secure, add_role="python")
    change(secure, grant={"name": "python", "grants": [pb.Grant(right=r, name="python/", prefix=True) for r in rights]})
    change(secure, add_user={"name": "program", "add_roles": ["python"]})
    token = change(secure, add_token={"user": "program", "ttl_millis": 3_600_000}).token
    with Manager(endpoints=secure.endpoints, ca=secure.login["ca"], token=token) as manager:
        queue, large = manager.Queue(), bytes(1_100_000)
        sent = manager.Value("O", large), manager.Condition(), large
        child = multiprocessing.get_context("spawn").Process(target=queue.put, args=[sent])
        child.start()
        value, condition, found = queue.get(timeout=120)
        with condition:
            assert not condition.wait(0)
        assert value.value == found == large
        child.join()


def test_client_and_its_watch_use_tls_and_a_token(secure, name):
    token = change(secure, add_token={"user": "root", "ttl_millis": 3_600_000}).token
    with Client(secure.endpoints, ca=secure.login["ca"], token=token, connect_timeout=60) as client:
        value = client.value(name)
        with value.watch() as watch:
            value.set(7)
            assert [each.value for each in watch.poll()] == [7]
        assert [value.get.stale().value for _ in range(3)] == [7] * 3


def test_signal_handler_may_call_while_a_watch_decrypts(secure, name):
    with Client(secure.endpoints, **secure.login, connect_timeout=60) as client, client.watch(name) as watch:
        with watch._stream._stream.wire._in_tls:
            assert client.value(name).add() == 1
