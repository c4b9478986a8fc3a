// SPDX-License-Identifier: Apache-2.0
package io.holdfast.contract.barrier;

/** Checks that the JDK's class passes the same tests. */
class CyclicBarrierTest extends BarrierContract {
    @Override
    AnyBarrier barrier(int parties) {
        return new AnyBarrier.OfTheJdk(parties, null);
    }

    @Override
    AnyBarrier barrier(int parties, Runnable action) {
        return new AnyBarrier.OfTheJdk(parties, action);
    }
}
