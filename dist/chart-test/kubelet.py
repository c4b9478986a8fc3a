# SPDX-License-Identifier: Apache-2.0
"""Runs the Pod objects of the API server in sandboxes, probes them, and publishes the names of their Services."""

import os
import re
import signal
import time

from control_plane import PATIENCE, fetch, wait_for
from sandbox import Sandbox


def selects(selector, thing):
    return selector.items() <= thing["metadata"]["labels"].items()


def mebibytes(quantity):
    return int(quantity[:-2]) * {"Mi": 1, "Gi": 1024}[quantity[-2:]]


class Pod(Sandbox):
    def __init__(self, api, host, pod):
        self.api, self.folder, self.pod, self.ready = api, host.folder, pod, False
        self.name, self.uid = pod["metadata"]["name"], pod["metadata"]["uid"]
        self.terminating, self.created = False, time.monotonic()
        (self.container,) = pod["spec"]["containers"]
        assert self.container["securityContext"]["readOnlyRootFilesystem"]
        ids = pod["spec"]["securityContext"]
        self.group = ids["fsGroup"]
        self.volumes = {volume["name"]: self._volume(volume) for volume in pod["spec"]["volumes"]}
        mounts = [(self.volumes[m["name"]], m["mountPath"], m.get("readOnly")) for m in self.container["volumeMounts"]]
        variables = {each["name"]: self._value(each) for each in self.container.get("env", [])}
        self.command = [re.sub(r"\$\((\w+)\)", lambda m: variables[m[1]], word) for word in self.container["command"]]
        super().__init__(host, self.name, ids["runAsUser"], [ids["runAsGroup"], self.group], mounts, variables)

    def _value(self, variable):
        match variable.get("valueFrom"):
            case {"fieldRef": {"fieldPath": "metadata.name"}}:
                return self.name
            case {"resourceFieldRef": {"resource": "limits.memory", "divisor": divisor}}:
                return str(mebibytes(self.container["resources"]["limits"]["memory"]) // mebibytes(divisor))
            case {"secretKeyRef": {"name": name, "key": key}}:
                return self.api.secret(name)[key]
        return variable["value"]

    def _volume(self, volume):
        folder, files = self.folder / f"{self.uid}-{volume['name']}", {}
        match volume:
            case {"persistentVolumeClaim": {"claimName": claim}}:
                folder = self.folder / self.api.get(f"persistentvolumeclaims/{claim}")["metadata"]["uid"]
            case {"configMap": source}:
                files = self.api.get(f"configmaps/{source['name']}")["data"]
            case {"secret": source}:
                files = self.api.secret(source["secretName"])
                files = {item["path"]: files[item["key"]] for item in source.get("items", [])} or files
        folder.mkdir(exist_ok=True)
        os.chown(folder, 0, self.group)
        folder.chmod(0o2775)
        for name, text in files.items():
            (folder / name).write_text(text)
            (folder / name).chmod(source["defaultMode"])
        return folder

    def port(self, name):
        return next(port["containerPort"] for port in self.container["ports"] if port["name"] == name)

    def passes(self, kind):
        if not (probe := self.container.get(kind + "Probe")):
            return True
        get = probe["httpGet"]
        url = f"{get['scheme'].lower()}://{self.address}:{self.port(get['port'])}{get['path']}"
        return fetch(url, timeout=probe["timeoutSeconds"])[0] == 200


class Kubelet:
    """Works only while a test waits. It restarts nothing: a process that ends by itself fails the test."""

    def __init__(self, api, host):
        self.api, self.host, self.pods = api, host, {}
        self.unschedulable = set()

    def wait_for(self, what, condition):
        def step():
            self._sync()
            return condition()

        return wait_for(what, step, 2 * PATIENCE)  # an upgrade starts three nodes in turn

    def await_rollout(self):
        def is_complete():
            nodes = self.api.get("statefulsets/holdfast")
            status = nodes["status"]
            revisions = [pod.pod["metadata"]["labels"].get("controller-revision-hash") for pod in self.pods.values()]
            return (
                status.get("observedGeneration") == nodes["metadata"]["generation"]
                and revisions == [status["updateRevision"]] * nodes["spec"]["replicas"]
                and all(pod.ready and not pod.terminating for pod in self.pods.values())
            )

        self.wait_for("all pods to be current and ready", is_complete)

    def await_pods(self, *names):
        self.wait_for("new pods", lambda: all(name in self.pods and not self.pods[name].terminating for name in names))

    def _sync(self):
        wanted = {pod["metadata"]["uid"]: pod for pod in self.api.get("pods")["items"]}
        for pod in [pod for pod in self.pods.values() if pod.uid not in wanted]:
            if not pod.terminating:
                pod.terminating = True
                pod.send(signal.SIGTERM)
            if pod.process.poll() is not None:
                # A node ends with 1 if it needs more than 5 s to stop, as it may on a busy machine.
                assert self.pods.pop(pod.name).stop(signal.SIGKILL) in (0, 1), pod.log
        pending = self.unschedulable | {pod.name for pod in self.pods.values() if pod.terminating}
        for current in [each for each in wanted.values() if each["metadata"]["name"] not in pending]:
            if not (pod := self.pods.get(current["metadata"]["name"])):
                pod = self.pods[current["metadata"]["name"]] = Pod(self.api, self.host, current)
                pod.start(pod.command)
            pod.require_running()
            pod.ready = pod.ready or all(map(pod.passes, ("readiness", "startup", "liveness")))
            self._report(current, pod.ready)
        self.host.publish(self._names())

    def _report(self, pod, ready):
        if [each["status"] for each in pod["status"].get("conditions", [])] != [str(ready)]:
            now = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
            condition = {"type": "Ready", "status": str(ready), "lastTransitionTime": now}
            pod["status"] |= {"phase": "Running", "conditions": [condition]}
            self.api.call("PUT", f"pods/{pod['metadata']['name']}/status", pod, tolerated=(404, 409))

    def _names(self):
        for service in self.api.get("services")["items"]:
            name, spec = service["metadata"]["name"], service["spec"]
            for pod in self.pods.values():
                if selects(spec["selector"], pod.pod) and (pod.ready or spec.get("publishNotReadyAddresses")):
                    assert all(pod.port(port["targetPort"]) == port["port"] for port in spec["ports"])
                    if spec["clusterIP"] != "None":
                        yield f"{pod.address} {name}.shop.svc"
                    elif pod.pod["spec"]["subdomain"] == name:
                        yield f"{pod.address} {pod.name}.{name}.shop.svc.cluster.local"

    def crash(self, name):
        """Fails like a machine: the others receive no end of their connections."""
        pod = self.pods.pop(name)
        pod.disconnect()
        pod.stop(signal.SIGKILL)
        self.api.call("DELETE", f"pods/{name}")

    def close(self):
        for pod in self.pods.values():
            pod.stop(signal.SIGKILL)
