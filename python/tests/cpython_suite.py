# SPDX-License-Identifier: Apache-2.0
"""Runs CPython's own manager tests, unchanged, on the cluster in HOLDFAST_ENDPOINTS, with each start method.

    python cpython_suite.py [START_METHOD [PART_OF_A_NAME]]

The interpreter needs its package `test`, which Debian has in libpython3.11-testsuite.
"""

import faulthandler
import os
import signal
import subprocess
import sys
import unittest

METHODS = ("fork", "spawn", "forkserver")
CLASSES = ("WithManager", "TestSyncManagerTypes", "TestInitializers", "TestManagerExceptions")
TEST_SECONDS = 300
# docs/python-managers.md has the same list.
NOT_APPLICABLE = {
    "WithManagerTestRemoteManager.test_remote": "it expects XML-RPC to turn a tuple into a list, and refuse a function",
}

if len(sys.argv) > 1:  # also in children, which unpickle the test classes from this module
    from test import _test_multiprocessing

    _test_multiprocessing.install_tests_in_module_dict(globals(), sys.argv[1])


class Result(unittest.TextTestResult):
    """Ends the run if a test hangs, and so reports each failure at once."""

    def startTest(self, test):
        signal.alarm(TEST_SECONDS)
        super().startTest(test)

    def stopTest(self, test):
        super().stopTest(test)
        self.printErrorList(sys.argv[1], [each for each in self.failures + self.errors if each[0] is test])


def run(method, part=""):
    suite = unittest.TestSuite()
    for name, tests in sorted(globals().items()):
        if name.startswith(CLASSES):
            for test in unittest.defaultTestLoader.getTestCaseNames(tests):
                if part in f"{name}.{test}" and f"{name}.{test}" not in NOT_APPLICABLE:
                    suite.addTest(tests(test))
    faulthandler.register(signal.SIGALRM, chain=True)
    result = unittest.TextTestRunner(resultclass=Result).run(suite)
    for test, reason in result.skipped:
        print(f"CPython skips {test.id()}: {reason}")
    failed, skipped = len(result.failures + result.errors), len(result.skipped)
    print(f"{method}: {suite.countTestCases() - failed - skipped} passed, {failed} failed, {skipped} skipped")
    return result.wasSuccessful() and result.testsRun > skipped


def on_holdfast(*arguments):
    return subprocess.Popen([sys.executable, "-m", "holdfast", "run", __file__, *arguments])


if __name__ == "__main__":
    if not os.environ.get("HOLDFAST_ENDPOINTS"):
        sys.exit("Set HOLDFAST_ENDPOINTS, or run: python nodes.py python cpython_suite.py")
    os.environ.pop("PYTHONDONTWRITEBYTECODE", None)  # or each of hundreds of children compiles the package again
    if len(sys.argv) == 1:
        # One at a time, because some tests allow only half a second for a call.
        sys.exit(any([on_holdfast(method).wait() for method in METHODS]))
    if not _test_multiprocessing.BaseManager.__module__.startswith("holdfast"):
        sys.exit(on_holdfast(*sys.argv[1:]).wait())
    sys.exit(not run(*sys.argv[1:]))
