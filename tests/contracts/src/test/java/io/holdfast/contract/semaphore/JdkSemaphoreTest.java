// SPDX-License-Identifier: Apache-2.0
package io.holdfast.contract.semaphore;

/** Checks that the JDK's class passes the same tests. The semaphore is fair, like Holdfast's. */
class JdkSemaphoreTest extends SemaphoreContract {
    @Override
    AnySemaphore semaphore(int permits) {
        return new AnySemaphore.OfTheJdk(permits);
    }
}
