# SPDX-License-Identifier: Apache-2.0
"""A real API server on loopback, with etcd and two controllers. A private CA replaces cert-manager."""

import base64
import json
import secrets
import ssl
import subprocess
import time
import urllib.error
import urllib.request
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
CHART = ROOT / "dist/share/helm/holdfast"
PATIENCE = 300
SERVER = "https://127.0.0.1:6443"
CUSTOM = {
    "Certificate": "cert-manager.io",
    "ServiceMonitor": "monitoring.coreos.com",
    "PrometheusRule": "monitoring.coreos.com",
}
GROUPS = {"statefulsets": "apps", "cronjobs": "batch", "poddisruptionbudgets": "policy"} | {
    kind.lower() + "s": group for kind, group in CUSTOM.items()
}


def run(command, **options):
    words = command.split() if isinstance(command, str) else command
    done = subprocess.run(words, capture_output=True, timeout=PATIENCE, **options)
    assert done.returncode == 0, f"{(done.stdout + done.stderr).decode(errors='replace')}\nfrom {command}"
    return done.stdout


def wait_for(what, condition, seconds=PATIENCE):
    deadline = time.monotonic() + seconds
    while not (result := condition()):
        assert time.monotonic() < deadline, f"waited {seconds} s for {what}"
        time.sleep(0.5)
    return result


def fetch(url, headers=None, timeout=PATIENCE, **request):
    """Returns the status and the body; status 0 without an answer. Like a kubelet, it verifies no certificate."""
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    tls.check_hostname, tls.verify_mode = False, ssl.CERT_NONE
    try:
        call = urllib.request.Request(url, headers=headers or {}, **request)
        with urllib.request.urlopen(call, timeout=timeout, context=tls) as answer:
            return answer.status, answer.read().decode()
    except urllib.error.HTTPError as refusal:
        return refusal.code, refusal.read().decode()
    except OSError as failure:
        return 0, str(failure)


class ControlPlane:
    """Has one namespace, `shop`, which enforces the restricted Pod Security Standard."""

    def __init__(self, folder):
        self.folder, self.token, self.processes = folder, secrets.token_hex(), []
        (folder / "tokens").write_text(f"{self.token},admin,admin,system:masters\n")
        config = {
            "clusters": [{"name": "test", "cluster": {"server": SERVER, "certificate-authority": "apiserver.crt"}}],
            "users": [{"name": "test", "user": {"token": self.token}}],
            "contexts": [{"name": "test", "context": {"cluster": "test", "user": "test", "namespace": "shop"}}],
            "current-context": "test",
        }
        (folder / "kubeconfig").touch(0o600)
        (folder / "kubeconfig").write_text(json.dumps(config))
        run("openssl ecparam -genkey -name prime256v1 -noout -out accounts.key", cwd=folder)
        self._start("etcd --unsafe-no-fsync")
        self._start(
            """kube-apiserver --etcd-servers=http://127.0.0.1:2379 --bind-address=127.0.0.1 --cert-dir=.
            --advertise-address=127.0.0.1 --endpoint-reconciler-type=none --service-cluster-ip-range=10.96.0.0/24
            --token-auth-file=tokens --service-account-issuer=test --service-account-key-file=accounts.key
            --service-account-signing-key-file=accounts.key
            --disable-admission-plugins=ServiceAccount,StorageObjectInUseProtection"""
        )
        wait_for("the API server", lambda: self._serves("/readyz"))
        self._start(
            """kube-controller-manager --kubeconfig=kubeconfig --controllers=statefulset,disruption
            --leader-elect=false --secure-port=0"""
        )
        labels = {"pod-security.kubernetes.io/enforce": "restricted"}
        self.call("POST", "/api/v1/namespaces", {"metadata": {"name": "shop", "labels": labels}})
        for kind, group in CUSTOM.items():
            self._define(kind, group)

    def _start(self, command):
        with open(self.folder / f"{command.split()[0]}.log", "w") as log:
            self.processes.append(subprocess.Popen(command.split(), cwd=self.folder, stdout=log, stderr=log))

    def _serves(self, path):
        assert all(each.poll() is None for each in self.processes), f"a server has ended; see {self.folder}"
        return fetch(SERVER + path, {"Authorization": f"Bearer {self.token}"})[0] == 200

    def _define(self, kind, group):
        plural = kind.lower() + "s"
        schema = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
        versions = [{"name": "v1", "served": True, "storage": True, "schema": schema}]
        spec = {"group": group, "scope": "Namespaced", "names": {"kind": kind, "plural": plural}, "versions": versions}
        definition = {"metadata": {"name": f"{plural}.{group}"}, "spec": spec}
        self.call("POST", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", definition)
        wait_for(kind, lambda: self._serves(f"/apis/{group}/v1/{plural}") and self._serves(f"/apis/{group}/v1"))

    def call(self, method, path, body=None, tolerated=()):
        """Calls the API. A relative path begins in the namespace."""
        if not path.startswith("/"):
            group = GROUPS.get(path.split("/")[0])
            path = (f"/apis/{group}" if group else "/api") + "/v1/namespaces/shop/" + path
        headers = {"Authorization": f"Bearer {self.token}", "Content-Type": "application/json"}
        status, text = fetch(SERVER + path, headers, method=method, data=body and json.dumps(body).encode())
        assert status in (200, 201, *tolerated), f"{method} {path}: {status} {text}"
        return json.loads(text)

    def get(self, path):
        return self.call("GET", path)

    def secret(self, name):
        return {key: base64.b64decode(value).decode() for key, value in self.get(f"secrets/{name}")["data"].items()}

    def add_secret(self, name, content):
        self.call("POST", "secrets", {"metadata": {"name": name}, "stringData": content})

    def helm(self, verb, *options):
        return run(["helm", "--kubeconfig", self.folder / "kubeconfig", verb, "holdfast", CHART, *options])

    def issue_certificates(self):
        """Creates the Secret of each Certificate, with the requested names and usages, from a CA of its own."""
        for certificate in self.get("certificates")["items"]:
            spec = certificate["spec"]
            folder = self.folder / spec["issuerRef"]["name"]
            folder.mkdir()
            names = ",".join(f"DNS:{name}" for name in spec["dnsNames"])
            usages = ",".join(usage.replace(" auth", "Auth") for usage in spec["usages"] if usage.endswith(" auth"))
            for command in (
                "ecparam -genkey -name prime256v1 -noout -out ca.key",
                "ecparam -genkey -name prime256v1 -noout -out tls.key",
                f"req -x509 -key ca.key -out ca.crt -subj /CN={folder.name} -addext keyUsage=keyCertSign",
                f"""req -x509 -key tls.key -out tls.crt -subj /CN={spec["commonName"]} -CA ca.crt -CAkey ca.key
                -addext basicConstraints=CA:FALSE -addext subjectAltName={names} -addext extendedKeyUsage={usages}""",
            ):
                run("openssl " + command, cwd=folder)
            files = ("ca.crt", "tls.crt", "tls.key")
            self.add_secret(spec["secretName"], {name: (folder / name).read_text() for name in files})

    def close(self):
        for process in self.processes:
            process.kill()
            process.wait()
