# SPDX-License-Identifier: Apache-2.0
"""Program that runs a private node until SIGTERM or until no process uses it, and then deletes its folder.

Each user holds a shared lock on a file. The system releases it even after `kill -9`, so no node stays behind.
"""

import fcntl
import os
import shutil
import signal
import subprocess
import sys
import threading


def main(folder: str, *command: str) -> None:
    with subprocess.Popen(command, stdin=subprocess.PIPE) as node:

        def stop_when_unused() -> None:
            fcntl.flock(os.open(os.path.join(folder, "users"), os.O_RDWR), fcntl.LOCK_EX)
            node.kill()

        signal.signal(signal.SIGTERM, lambda *_: node.kill())
        threading.Thread(target=stop_when_unused, daemon=True).start()
        node.wait()
    shutil.rmtree(folder, ignore_errors=True)


if __name__ == "__main__":
    main(*sys.argv[1:])
