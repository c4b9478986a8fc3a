// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.common;

/** Exit codes of the command line. */
public final class ExitCode {
    public static final int OK = 0;

    /** The operation failed, or found an error. */
    public static final int FAILED = 1;

    /** Wrong usage or configuration, a port in use, or an unusable data folder. No node was started. */
    public static final int UNUSABLE = 2;

    /** A condition of a transaction was false. */
    public static final int CONDITION_FALSE = 4;

    /** A wait has ended without success, and had no effect. */
    public static final int TIMED_OUT = 75;

    /** The lock was lost while its command ran. */
    public static final int LOCK_LOST = 76;

    /** The command of a lock could not be started. Shells use the same code. */
    public static final int NOT_STARTED = 127;

    private ExitCode() {}
}
