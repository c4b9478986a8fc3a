# SPDX-License-Identifier: Apache-2.0
"""Processes with their own address, user and read-only root, in place of containers."""

import itertools
import os
import re
import shutil
import subprocess
from pathlib import Path
from xml.etree import ElementTree

from control_plane import PATIENCE, ROOT, run, wait_for

POM = ElementTree.parse(ROOT / "dist/pom.xml")
JDK = Path(os.environ.get("JAVA_HOME") or Path(shutil.which("java")).resolve().parents[1]).resolve()


class Host:
    """The bridge, the names, and the files of the image. They end with the namespaces that .ci/chart has created."""

    def __init__(self, folder):
        assert os.getpid() == 1, "start this test with .ci/chart, because it changes the network and the mounts"
        self.folder, self.numbers = folder, itertools.count(2)
        self.hosts, self.image = folder / "hosts", folder / "image"
        self.hosts.touch()
        self.publish([])
        run(["mount", "--bind", self.hosts, "/etc/hosts"])
        run("mount -t tmpfs none /run")
        run("ip link set lo up")
        # Without an address of its own, a bridge takes that of a port, and changes it when that port is deleted.
        run("ip link add pods address 02:00:00:00:00:01 up type bridge")
        run("ip address add 10.244.0.1/24 dev pods")
        shutil.copytree(ROOT / "cli/target/lib", self.image / "libs", copy_function=shutil.copyfile)
        jar = f"holdfast-cli-{POM.findtext('{*}parent/{*}version')}.jar"
        shutil.copyfile(ROOT / "cli/target" / jar, self.image / "libs" / jar)
        (self.image / "libs").chmod(0o755)
        (self.image / "conf").mkdir()
        for options in ("conf/jvm.options", "conf/jvm-linux.options"):
            shutil.copyfile(ROOT / options, self.image / options)

    def publish(self, lines):
        """Replaces all names. One write of a fixed length, so that no reader finds the file empty."""
        with open(self.hosts, "r+") as file:
            file.write("\n".join(["127.0.0.1 localhost", *lines]).ljust(4096, "\n"))


class Sandbox:
    """Gets an address that no earlier one had. `mounts` has triples of source, target, and whether it is read-only."""

    def __init__(self, host, name, user, groups, mounts, environment):
        number = next(host.numbers)
        self.link, self.address = f"pod{number}", f"10.244.0.{number}"
        self.log = host.folder / f"{name}.{number}.log"
        run(f"ip netns add {self.link}")
        run(f"ip link add {self.link} up master pods type veth peer name eth0 netns {self.link}")
        for command in ("link set lo up", "link set eth0 up", f"address add {self.address}/24 dev eth0"):
            run(f"ip -n {self.link} {command}")
        self.prefix = f"""nsenter --net=/run/netns/{self.link} bwrap --unshare-pid --as-pid-1 --proc /proc --dev /dev
            --clearenv --chdir /""".split()
        system = ["/usr", "/bin", *Path("/").glob("lib*"), *Path("/etc").glob("java*"), "/etc/host.conf", JDK]
        image = [(host.image, POM.findtext(".//{*}appRoot"), True), (host.hosts, "/etc/hosts", True)]
        for source, target, read_only in [(path, path, True) for path in system] + image + mounts:
            self.prefix += ["--dir", Path(target).parent, "--ro-bind" if read_only else "--bind", source, target]
        for key, value in {"PATH": f"{JDK}/bin:/usr/local/bin:/usr/bin:/bin", **environment}.items():
            self.prefix += ["--setenv", key, value]
        self.prefix += f"""--remount-ro / setpriv --reuid={user} --regid={groups[0]} --groups={groups[-1]}
            --inh-caps=-all --no-new-privs""".split()

    def execute(self, *command, stdin=b""):
        """Returns the output. Waits longer for a leader than a command does, which has changed nothing by then."""

        def attempt():
            done = subprocess.run([*self.prefix, *command], input=stdin, capture_output=True, timeout=PATIENCE)
            print(*command, done.stderr.decode())
            return None if re.search(b"holdfast: no node (responds|leads)", done.stderr) else done

        done = wait_for(f"a leader for {command}", attempt)
        assert done.returncode == 0, f"{done.stderr.decode()}\nfrom {command}"
        return done.stdout

    def start(self, command):
        with open(self.log, "w") as log:
            self.process = subprocess.Popen([*self.prefix, *command], stdin=subprocess.DEVNULL, stdout=log, stderr=log)

    def require_running(self):
        assert self.process.poll() is None, f"{self.log}:\n{self.log.read_text()[-4000:]}"

    def pid(self):
        return int(run(f"pgrep -P {self.process.pid}"))

    def disconnect(self):
        run(f"ip link set {self.link} down")

    def send(self, signal):
        if self.process.poll() is None:
            os.kill(self.pid(), signal)

    def stop(self, signal):
        """Returns the exit code. Afterwards, packets to the address get no answer."""
        self.send(signal)
        code = self.process.wait(PATIENCE)
        self.disconnect()
        return code
