// SPDX-License-Identifier: Apache-2.0
package io.holdfast.examples;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.lock.SharedLock;

/** Sells the seats of a concert. Any number of copies may run at once, and no seat is sold twice. */
public final class Tickets {
    private Tickets() {}

    public static void main(String[] args) throws InterruptedException {
        String addresses = args.length > 0 ? args[0] : "127.0.0.1:4501,127.0.0.1:4502,127.0.0.1:4503";
        int seats = args.length > 1 ? Integer.parseInt(args[1]) : 1_000;
        String seller = "process " + ProcessHandle.current().pid();

        try (HoldfastClient client = HoldfastClient.connect(addresses)) {
            SharedLock lock = client.lock("tickets/lock");
            SharedDict<String, String> sold = client.dict("tickets/sold", String.class, String.class);
            while (true) {
                try (LockHandle held = lock.acquire()) {
                    int seat = sold.size() + 1;
                    if (seat > seats) {
                        System.out.println("sold out");
                        return;
                    }
                    Thread.sleep(500); // takes the payment
                    sold.guardedBy(held).put("seat " + seat, seller); // changes nothing if the lock was lost
                    System.out.println("seat " + seat + " sold by " + seller);
                }
            }
        }
    }
}
