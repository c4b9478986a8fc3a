# SPDX-License-Identifier: Apache-2.0
"""Follows docs/operations/kubernetes.md on one release, with TLS. Each test leaves it ready."""

import copy
import re
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager
from pathlib import Path

import holdfast
import pytest

from control_plane import PATIENCE, ControlPlane, run, wait_for
from kubelet import Kubelet, Pod, selects

NODES = "?labelSelector=app.kubernetes.io/instance=holdfast,app.kubernetes.io/component=node"


class Release(Kubelet):
    def install(self):
        claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
        self.api.call("POST", "persistentvolumeclaims", {"metadata": {"name": "backups"}, "spec": claim})
        self.api.helm("install", "--values=values.yaml")
        self.api.issue_certificates()
        # As in a rotation, the bundle has another CA before that of the certificate.
        bundle = "".join((self.api.folder / issuer / "ca.crt").read_text() for issuer in ("nodes", "clients"))
        self.api.call("POST", "configmaps", {"metadata": {"name": "holdfast-ca"}, "data": {"ca.crt": bundle}})
        (self.api.folder / "bundle.crt").write_text(bundle)
        self.token = b"none"  # a cluster without authentication ignores it
        self.api.add_secret("root", {"token": self.token.decode()})
        self.await_rollout()

    def enable_authentication(self):
        first = self.pods["holdfast-0"]
        first.execute(*"holdfast user add root --password".split(), stdin=b"open sesame")
        self.token = first.execute(*"holdfast token add root --ttl 1h".split())
        first.execute(*"holdfast auth enable".split())
        self.api.call("DELETE", "secrets/root")
        self.api.add_secret("root", {"token": self.token.decode()})

    def upgrade(self, values):
        self.api.helm("upgrade", "--reuse-values", "--set", values)

    def command(self, pod, words):
        return self.pods[pod].execute("holdfast", *words.split(), "--token-file", "-", stdin=self.token).decode()

    def client(self):
        ca, token = self.api.folder / "bundle.crt", self.token.decode().strip()
        return holdfast.Client("holdfast.shop.svc:4501", ca=str(ca), token=token, ttl=120, connect_timeout=PATIENCE)

    def metric(self, pod, pattern):
        """Reads the metrics of a pod as the ServiceMonitor describes."""
        monitor = self.api.get("servicemonitors/holdfast")["spec"]
        (endpoint,) = monitor["endpoints"]
        (service,) = [s for s in self.api.get("services")["items"] if selects(monitor["selector"]["matchLabels"], s)]
        assert service["metadata"]["labels"][monitor["jobLabel"]] == "holdfast"
        (port,) = [pod.port(p["targetPort"]) for p in service["spec"]["ports"] if p["name"] == endpoint["port"]]
        bundle, secret = endpoint["tlsConfig"]["ca"]["configMap"], endpoint["authorization"]["credentials"]
        ca = self.api.get("configmaps/" + bundle["name"])["data"][bundle["key"]]
        token = self.api.secret(secret["name"])[secret["key"]]
        (self.api.folder / "scrape.crt").write_text(ca)
        server = f"{endpoint['tlsConfig']['serverName']}:{port}"
        command = f"""curl -fsS --cacert scrape.crt --oauth2-bearer {token} --resolve {server}:{pod.address}
            {endpoint["scheme"]}://{server}{endpoint["path"]}"""
        return float(re.search(f"(?m)^{pattern} (.*)", run(command, cwd=self.api.folder).decode())[1])

    def await_start(self, name):
        self.wait_for(f"{name} to start", lambda: name in self.pods and self.pods[name].passes("startup"))
        return self.pods[name]

    def maintain(self):
        self.upgrade("maintenance=true")
        self._replace_all()

    def resume(self):
        self.upgrade("maintenance=false")
        self._replace_all()
        self.await_rollout()

    def _replace_all(self):
        def is_observed():
            nodes = self.api.get("statefulsets/holdfast")
            return nodes["status"]["observedGeneration"] == nodes["metadata"]["generation"]

        wait_for("the controller", is_observed)
        self.api.call("DELETE", "pods" + NODES)
        self.await_pods("holdfast-0", "holdfast-1", "holdfast-2")

    def lose_volumes(self, *names):
        for name in names:
            self.api.call("DELETE", f"persistentvolumeclaims/data-{name}")
            self.crash(name)
        self.await_pods(*names)


@pytest.fixture(scope="module")
def release(host, tmp_path_factory):
    with closing(ControlPlane(tmp_path_factory.mktemp("api"))) as api, closing(Release(api, host)) as release:
        release.install()
        yield release


@contextmanager
def load(release, name):
    """Counts under a lock before, during and after the block. Each call must succeed, and take effect once."""
    done, results = threading.Event(), []
    with ThreadPoolExecutor() as threads, release.client() as client, client.lock(name + "/lock") as hold:
        counter = client.value(name)

        def count():
            while not done.wait(0.1):
                results.append(counter.guarded_by(hold).add(1))

        def await_progress():
            goal = len(results) + 20
            release.wait_for("calls", lambda: len(results) >= goal or any(each.done() for each in workers))

        workers = [threads.submit(count) for _ in range(2)]
        try:
            await_progress()
            yield
            await_progress()
        finally:
            done.set()
        for worker in workers:
            worker.result(PATIENCE)
        assert sorted(results) == list(range(1, counter.get() + 1))


def test_install_applies_the_values(release):
    pod = release.pods["holdfast-0"]
    command = Path(f"/proc/{pod.pid()}/cmdline").read_text()
    assert re.findall(r"-Xmx\w+|jvm.options", command)[-1] == "-Xmx768m"
    assert command.index("libs/*") < command.index("jvm-linux.options"), "an AOT cache must set its own class path"
    assert release.metric(pod, r'holdfast_limit\{limit="limits.watches"\}') == 777
    budget = {"expectedPods": 3, "disruptionsAllowed": 1}.items()
    release.wait_for("the budget", lambda: budget <= release.api.get("poddisruptionbudgets/holdfast")["status"].items())
    with pytest.raises(AssertionError, match="needs at least 512Mi"):
        pod.execute("env", "MEMORY_LIMIT_MIB=256", *pod.command)


def test_crashed_leader_returns_at_a_new_address(release):
    with load(release, "crash"):
        leaders = wait_for(
            "a leader", lambda: [p for p in release.pods.values() if release.metric(p, "holdfast_leader")]
        )
        release.crash(leaders[0].name)
        release.await_rollout()


def test_upgrade_waits_for_a_missing_node_and_fails_no_call(release):
    with load(release, "upgrade"):
        last = release.pods["holdfast-2"]
        release.unschedulable.add("holdfast-0")
        release.crash("holdfast-0")
        release.upgrade("config.limits.sessions=1234")
        release.wait_for("SIGTERM", lambda: "stop delayed" in last.log.read_text() or last.process.poll() is not None)
        with release.client() as client:
            assert client.value("during").add(1) == 1
        last.require_running()
        release.unschedulable.clear()
        release.await_rollout()
    for pod in release.pods.values():
        assert release.metric(pod, r'holdfast_limit\{limit="limits.sessions"\}') == 1234


def test_upgrade_keeps_the_cluster_version_until_it_is_raised(release):
    def planned(*values):
        text = release.api.helm("upgrade", "--reuse-values", "--dry-run=server", *values).decode()
        return re.findall(r'(?:max|holdfast/cluster)-version: "?(\d+)', text)

    installed = release.api.get("configmaps/holdfast")
    del installed["metadata"]["resourceVersion"]
    (latest,) = planned()
    assert planned("--set", "config.max-version=7") == ["7", "7"]
    earlier = copy.deepcopy(installed)
    del earlier["metadata"]["annotations"]["holdfast/cluster-version"]
    release.api.call("PUT", "configmaps/holdfast", earlier)
    try:
        assert planned() == ["8", "8"]
        assert planned("--set", f"config.max-version={latest}") == [latest]
    finally:
        release.api.call("PUT", "configmaps/holdfast", installed)
    assert release.metric(release.pods["holdfast-0"], "holdfast_cluster_version") == int(latest)


def backup_job(release):
    template = release.api.get("cronjobs/holdfast-backup")["spec"]["jobTemplate"]["spec"]["template"]
    template["metadata"]["name"] = "backup"
    assert not any(selects(service["spec"]["selector"], template) for service in release.api.get("services")["items"])
    return Pod(release.api, release.host, release.api.call("POST", "pods?dryRun=All", template))


@pytest.mark.nightly
def test_backup_deletes_only_its_oldest_files_and_only_after_success(release):
    job = backup_job(release)
    folder = job.volumes["backups"]
    old = [folder / f"holdfast_200{year}0101T000000Z.backup" for year in range(3)]
    foreign = [folder / "holdfast-2_20000101T000000Z.backup", folder / "holdfast_manual.backup"]
    for file in old + foreign:
        file.touch()
    with pytest.raises(AssertionError, match="is not an option"):
        job.execute(*job.command, "--wrong")
    assert set(folder.iterdir()) == {*old, *foreign}
    new = folder / job.execute(*job.command).decode().split()[0]
    assert set(folder.iterdir()) == {old[-1], new, *foreign}


@pytest.mark.nightly
def test_backup_is_restored(release):
    with release.client() as client:
        client.value("restored").set(1)
        job = backup_job(release)
        file = job.execute(*job.command).decode().split()[0]
        client.value("restored").set(2)
    release.maintain()
    assert release.api.get("cronjobs/holdfast-backup")["spec"]["suspend"]
    release.lose_volumes("holdfast-0", "holdfast-1", "holdfast-2")
    backup = release.pods["holdfast-backups"].execute("cat", f"/backups/{file}")
    release.pods["holdfast-0"].execute(*"holdfast restore - --node holdfast-0".split(), stdin=backup)
    release.resume()
    with release.client() as client:
        assert client.value("restored").get() == 1


@pytest.mark.nightly
def test_node_with_a_lost_volume_is_replaced(release):
    with load(release, "volume"):
        release.lose_volumes("holdfast-1")
        pod = release.await_start("holdfast-1")
        wait_for("the liveness probe", lambda: pod.passes("liveness"))
        assert not pod.passes("readiness")
        release.command("holdfast-0", "member replace holdfast-1")
        release.await_rollout()


@pytest.mark.nightly
def test_cluster_grows_and_shrinks(release):
    before = dict(release.pods)
    with load(release, "growth"):
        release.upgrade("replicas=4")
        release.await_start("holdfast-3")
        assert "was added" in release.command("holdfast-3", "member add holdfast-3")
        release.await_rollout()
        release.command("holdfast-0", "member remove holdfast-3")
        assert release.pods.pop("holdfast-3").process.wait(PATIENCE) == 70
        release.upgrade("replicas=3")
        wait_for("the end of the pod", lambda: len(release.api.get("pods")["items"]) == 3)
    assert release.pods == before


@pytest.mark.nightly
def test_backups_and_metrics_use_their_tokens(release):
    release.enable_authentication()
    job = backup_job(release)
    assert b"is complete" in job.execute(*job.command)
    assert release.metric(release.pods["holdfast-0"], "holdfast_members") == 3


@pytest.mark.nightly
def test_upgrade_pauses_after_each_node(release):
    """The controller of Kubernetes 1.32 and earlier ignores minReadySeconds, so the next node must wait itself."""
    pause = 30
    release.upgrade(f"minReadySeconds={pause}")
    release.await_rollout()
    with load(release, "pause"):
        release.upgrade("config.limits.sessions=2345")
        release.await_rollout()
    last, second, first = (release.pods[f"holdfast-{number}"].created for number in range(3))
    assert min(second - first, last - second) >= pause
