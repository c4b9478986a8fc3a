# SPDX-License-Identifier: Apache-2.0
"""Lints and renders the chart."""

import pytest
import yaml

from control_plane import CHART, ROOT, run
from sandbox import POM


def render(values, release="holdfast"):
    text = run(["helm", "template", release, CHART, "--set", "image.repository=holdfast", "--set", values])
    return {(each["kind"], each["metadata"]["name"]): each for each in yaml.safe_load_all(text) if each}


@pytest.mark.parametrize("values", ["--set=insecure=true,image.repository=holdfast", "--values=values.yaml"])
def test_lint_finds_nothing(values):
    run(["helm", "lint", "--strict", CHART, values])


def test_alerts_and_versions_are_those_of_the_project():
    rules = render("insecure=true,monitoring.alerts=true")["PrometheusRule", "holdfast"]["spec"]
    alerts = ROOT / "docs/operations/alerts.yaml"
    assert rules == yaml.safe_load(alerts.read_text()), f"copy {alerts} to {CHART}/files"
    chart = yaml.safe_load((CHART / "Chart.yaml").read_text())
    assert chart["version"] == chart["appVersion"] == POM.findtext("{*}parent/{*}version")


@pytest.mark.parametrize(
    "values, secrets, scheme",
    [
        ("insecure=true", [], "HTTP"),
        ("tls.secret=a", ["a", "a"], "HTTPS"),
        ("tls.secret=a,tls.raft.secret=b", ["a", "b"], "HTTPS"),
    ],
)
def test_pods_use_the_given_secrets(values, secrets, scheme):
    objects = render(values, "shop")
    pod = objects["StatefulSet", "shop-holdfast"]["spec"]["template"]["spec"]
    config = yaml.safe_load(objects["ConfigMap", "shop-holdfast"]["data"]["holdfast.yaml"])
    assert [volume["secret"]["secretName"] for volume in pod["volumes"] if "secret" in volume] == secrets
    assert pod["containers"][0]["readinessProbe"]["httpGet"]["scheme"] == scheme
    assert config["insecure"] == ("tls" not in config) == (not secrets)
    assert {kind for kind, _ in objects} == {"StatefulSet", "Service", "ConfigMap", "PodDisruptionBudget"}


@pytest.mark.parametrize(
    "values, raft",
    [("tls.secret=a", "/tls/raft-ca/ca.crt"), ("tls.secret=a,tls.raft.secret=b", "/tls/raft/ca.crt")],
)
def test_ca_bundle_of_clients_is_not_trusted_by_a_raft_port_with_its_own_ca(values, raft):
    objects = render("tls.caConfigMap=bundle," + values)
    tls = yaml.safe_load(objects["ConfigMap", "holdfast"]["data"]["holdfast.yaml"])["tls"]
    assert [tls[port]["ca"] for port in ("client", "http", "raft")] == [*["/tls/client-ca/ca.crt"] * 2, raft]


def test_empty_maps_and_a_registry_with_a_port_are_accepted():
    objects = render("insecure=true,podLabels=null,podAnnotations=null,image.repository=r:5000/h,image.tag=v1")
    assert objects["StatefulSet", "holdfast"]["spec"]["template"]["spec"]["containers"][0]["image"] == "r:5000/h:v1"


def test_http_api_is_offered_only_on_request():
    def offer(values):
        objects = render(values)
        config = yaml.safe_load(objects["ConfigMap", "holdfast"]["data"]["holdfast.yaml"])
        return [port["port"] for port in objects["Service", "holdfast"]["spec"]["ports"]], config.get("http-api")

    hosts = "holdfast, holdfast.default, holdfast.default.svc, holdfast.default.svc.cluster.local"
    assert offer("insecure=true") == ([4501], None)
    assert offer("insecure=true,service.http=true") == ([4501, 4701], {"enabled": True, "hosts": hosts})


def test_growth_changes_neither_pods_nor_certificates():
    three, five = (render(f"tls.issuerRef.name=ca,replicas={count}") for count in (3, 5))
    five["StatefulSet", "holdfast"]["spec"]["replicas"] = 3
    assert [key for key in three if three[key] != five[key]] == [("ConfigMap", "holdfast")]


@pytest.mark.parametrize(
    "values, cause",
    [
        ("insecure=false", "exactly one of"),
        ("tls.secret=a", "exactly one of"),
        ("tls.raft.secret=a", "at most one of"),
        ("image.repository=", "set image.repository"),
        ("image.repository=registry:5000/holdfast:1.0", "move the tag"),
        ("replicas=10", "replicas"),
        ("replicaCount=5", "replicaCount"),
        ("resources.limits.memory=2048m", "memory"),
        ("config.nodes.n1.data=x", "nodes"),
        ("backup.keep=0", "keep"),
    ],
)
def test_wrong_values_are_refused(values, cause):
    with pytest.raises(AssertionError, match=f"(?s){cause}.*\nfrom "):
        render("insecure=true," + values)


def test_long_release_name_is_refused():
    with pytest.raises(AssertionError, match="at most 45"):
        render("insecure=true", "x" * 37)
