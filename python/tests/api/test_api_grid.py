# SPDX-License-Identifier: Apache-2.0
"""The table of docs/long-lived.md. Each test is one cause, which meets all long-lived objects at once."""

import contextlib
import shutil
import subprocess
import threading
import time

import pytest
from nodes import COMMAND, Cluster, admin, until

import holdfast
from holdfast import errors
from holdfast._api import lifecycle
from holdfast._core import pb
from holdfast._core.settings import Settings
from holdfast._core.watch import WatchStream


class Service:
    """A program with one long-lived object of each kind."""

    def __init__(self, client, name):
        self.client, self.shared, election = client, client.dict(name), client.election(name + "/leader", lock_delay=0)
        self.changes, self.edits, self.leaders, self.elected, self.lost, self.failures = [], [], [], [], [], []
        self.watch, self.cache = self.shared.watch(), self.shared.cached(timeout=60)
        self.candidacy = election.nominate("me", self.elected.append, self.lost.append)
        self.observer, self.registration = election.observe(self.leaders.append), self.shared.register("me", 1)
        self.running = [self.watch, self.cache, self.candidacy, self.observer, self.registration]
        for each in self.running:
            each.on_failure(lambda cause, each=each: self.failures.append((each, cause)))
        self.cache.add_listener(self.edits.append)
        threading.Thread(target=self._read, daemon=True).start()
        self.works("first")

    def _read(self):
        with contextlib.suppress(errors.HoldfastError):
            for batch in self.watch:
                self.changes += batch

    def works(self, key):
        until(lambda: {each.state for each in self.running} == {"active"} and self.registration.registered)
        until(lambda: (term := self.candidacy.term) and self.leaders[-1:] == [self._leader(term)])
        self.shared[key] = 1
        until(lambda: key in [each.key for each in self.edits])
        until(lambda: self.watch not in self.running or key in [each.key for each in self.changes])
        until(lambda: self.cache.get("me") == 1 and self.lost == self.elected[:-1])
        assert not self.failures

    def _leader(self, term):
        return holdfast.Leader("me", term.token, self.client.session_id)

    def waits(self, cause, *objects):
        until(lambda: all(each.state == "resuming" and isinstance(each.cause, cause) for each in objects))
        until(lambda: not self.candidacy.is_leader and self.lost == self.elected)

    def ends(self, cause, *objects):
        until(lambda: len(self.failures) == len(objects))
        assert dict(self.failures) == {each: each.cause for each in objects}
        assert [(each.state, type(each.cause)) for each in objects] == [("ended", cause)] * len(objects)
        self.running, self.failures = [each for each in self.running if each not in objects], []

    def all_end(self, cause):
        self.ends(cause, *self.running)
        until(lambda: self.lost == self.elected)
        assert not self.candidacy.is_leader and not self.registration.registered
        pytest.raises(cause, self.cache.copy)
        for each in (self.watch, self.cache, self.candidacy, self.observer, self.registration):
            each.close()
            assert type(each.cause) is cause


@pytest.fixture(autouse=True)
def hasty(monkeypatch):
    monkeypatch.setattr(lifecycle, "_MAX_PAUSE", 0.2)


@pytest.fixture(scope="module")
def own(tmp_path_factory):
    with contextlib.closing(Cluster(tmp_path_factory.mktemp("grid"), 1)) as one:
        yield one


@pytest.fixture
def access(own, name):
    """Enables authentication with the user `app`, and returns a function that changes the access."""

    def change(**fields):
        return admin(Settings.of(own.endpoints, **login), "ChangeAccess", pb.AccessChange(**fields), pb.AccessChanged)

    login = {}
    own.start()
    change(add_user={"name": "root", "add_certificates": ["CN=root"]})
    change(add_role="app")
    change(grant=rights(name))
    change(add_user={"name": "app", "add_roles": ["app"]})
    login = {"token": token(change, "root").token}
    change(enable=True)
    yield change
    for undo in ({"enable": False}, {"remove_user": "app"}, {"remove_role": "app"}, {"remove_user": "root"}):
        change(**undo)


def rights(name):
    grants = [pb.Grant(right=each, name=name, prefix=True) for each in (pb.RIGHT_READ, pb.RIGHT_WRITE, pb.RIGHT_CREATE)]
    return {"name": "app", "grants": grants}


def token(access, user="app"):
    return access(add_token={"user": user, "ttl_millis": 3_600_000})


def test_a_start_before_the_cluster(own, name, threads):
    own.close()
    with holdfast.Client(own.endpoints, connect_timeout=240) as client:
        starting = threads.submit(Service, client, name)
        own.start()
        service = starting.result()
    service.all_end(errors.ClientClosedError)


def test_an_outage_longer_than_the_ttl(own, clients, name):
    service = Service(clients(own.start().endpoints, ttl=5), name)
    assert not service.shared.put_if_absent("me", 2)
    own.close()
    until(lambda: service.client.state is holdfast.SessionState.LOST)
    service.waits(ConnectionError, *service.running)
    assert service.cache.copy() == {"me": 1, "first": 1} and not service.registration.registered
    own.start()
    service.works("later")
    assert [each.cause for each in service.changes if each.type != "put"] == []  # the registration has had no gap


def test_a_gap_in_the_history(own, clients, name, monkeypatch):
    def cut(stream, seconds):
        stream._leave()
        stopped.add(stream)
        time.sleep(seconds)

    service, stopped = Service(clients(own.start().endpoints), name), set()
    with monkeypatch.context() as patch:
        patch.setattr(WatchStream, "_step", cut)
        until(lambda: len(stopped) >= 3)
        del service.shared["first"]
        service.elected[-1].resign()
        service.shared["missed"] = 1
        for _ in range(72):  # the history has 64 MiB
            service.shared.update({"large": bytes(1_000_000)})
        del service.shared["large"]
        subscribe = service.shared._subscribe().message
        until(lambda: service.client._context.link.call(subscribe).subscribed.oldest > service.watch.revision)
    service.ends(errors.CompactedError, service.watch)
    service.works("later")
    reloaded = [(each.type, each.key) for each in service.edits if each.cause == "reloaded"]
    assert reloaded[:2] == [("removed", "first"), ("added", "missed")]


def test_late_and_revoked_credentials(own, access, clients, name, tmp_path):
    old, file = token(access), tmp_path / "token"
    file.write_text(old.token)
    late = Service(clients(own.endpoints, token_file=file, ttl=5), name + "/late")
    revoked = Service(clients(own.endpoints, token=old.token, ttl=5), name + "/revoked")
    access(revoke_token=old.revision)
    revoked.all_end(errors.AuthenticationError)
    late.waits(errors.AuthenticationError, *late.running)
    assert late.cache["first"] == 1
    file.write_text(token(access).token)
    late.works("later")


def test_a_right_that_returns(own, access, clients, name):
    service = Service(clients(own.endpoints, token=token(access).token), name)
    access(revoke=rights(name))
    service.ends(errors.PermissionDeniedError, service.watch)
    service.waits(errors.PermissionDeniedError, service.cache, service.candidacy, service.observer)
    pytest.raises(errors.PermissionDeniedError, service.cache.copy)
    access(grant=rights(name))
    service.works("later")


def test_a_deleted_object(client, name):
    service = Service(client, name)
    client.delete(name)
    client.delete(name + "/leader")
    service.all_end(errors.ObjectDeletedError)
    late = service.shared.watch(after=service.watch.position)
    assert (list(late), type(late.cause)) == ([], errors.ObjectDeletedError)


@pytest.mark.parametrize("successor", ["restored", "new"])
def test_another_cluster_at_the_address(own, clients, name, tmp_path, successor):
    service, backup = Service(clients(own.start().endpoints), name), tmp_path / "backup"
    if successor == "restored":
        subprocess.run([COMMAND, "backup", backup, "--endpoints", own.endpoints], check=True)
    own.close()
    shutil.rmtree(own.config.with_name("n1"))
    if successor == "restored":
        subprocess.run([COMMAND, "restore", backup, "--config", own.config, "--node", "n1"], check=True)
    client = clients(own.start().endpoints)
    service.all_end(errors.OtherClusterError)
    pytest.raises(errors.ForeignGuardError, client.transaction, when=service.elected)
    with pytest.raises(errors.CompactedError, match=service.watch.position.cluster):
        client.watch(name, after=str(service.watch.position))
