// SPDX-License-Identifier: Apache-2.0
package io.holdfast.examples;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.lock.LockHandle;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/** Lets an SQL database refuse the write of a client that has lost its lock. */
public final class Fencing {
    private Fencing() {}

    public static void main(String[] args) throws InterruptedException, SQLException {
        String addresses = args.length > 0 ? args[0] : "127.0.0.1:4501,127.0.0.1:4502,127.0.0.1:4503";
        try (HoldfastClient slow = HoldfastClient.connect(addresses);
                HoldfastClient fast = HoldfastClient.connect(addresses);
                Connection database = DriverManager.getConnection("jdbc:h2:mem:");
                Statement setUp = database.createStatement()) {
            setUp.execute("CREATE TABLE accounts (id INT PRIMARY KEY, balance BIGINT, fence BIGINT)");
            setUp.execute("INSERT INTO accounts VALUES (7, 100, 0)");

            LockHandle lost = slow.lock("accounts/7").acquire();
            long oldBalance = claimAndRead(database, lost.token());
            // This has the effect of a long pause of the slow client: its session expires, and it loses the lock.
            fast.lock("accounts/7").forceRelease();

            try (LockHandle held = fast.lock("accounts/7").acquire()) {
                long balance = claimAndRead(database, held.token());
                System.out.println("slow client has written: " + write(database, lost.token(), oldBalance - 30));
                System.out.println("fast client has written: " + write(database, held.token(), balance + 50));
                System.out.println("balance: " + claimAndRead(database, held.token()));
            }
        }
    }

    /** Stores the token before it reads, so that no earlier holder can write between this read and the next write. */
    private static long claimAndRead(Connection database, long token) throws SQLException {
        try (PreparedStatement claim =
                        database.prepareStatement("UPDATE accounts SET fence = GREATEST(fence, ?) WHERE id = 7");
                PreparedStatement read = database.prepareStatement("SELECT balance FROM accounts WHERE id = 7")) {
            claim.setLong(1, token);
            claim.executeUpdate();
            try (ResultSet row = read.executeQuery()) {
                row.next();
                return row.getLong(1);
            }
        }
    }

    /** Writes the balance, and returns true; returns false if a later holder has claimed the row. */
    private static boolean write(Connection database, long token, long balance) throws SQLException {
        try (PreparedStatement write =
                database.prepareStatement("UPDATE accounts SET balance = ? WHERE id = 7 AND fence = ?")) {
            write.setLong(1, balance);
            write.setLong(2, token);
            return write.executeUpdate() == 1;
        }
    }
}
