// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import io.holdfast.statemachine.rows.HistoryAccountRow;
import io.holdfast.statemachine.rows.HistoryHeadRow;
import io.holdfast.statemachine.rows.HistoryLinkRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Rows;
import io.holdfast.statemachine.store.Tables;
import java.util.Comparator;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Divides the rows of the history among accounts, and finds the oldest row of each without a scan. An account is the id
 * of a user, or the revision that created a feed; so the limits of users and feeds bound their number. Its reads and
 * writes are a fixed part of the work for a row of the history, and do not count again.
 */
final class HistoryAccounts {
    /** Account of the rows of earlier cluster versions. They precede all others, and begin at the floor. */
    static final long NONE = 0;

    private final Rows rows;
    private final Map<Long, Account> byId = new TreeMap<>();
    private final NavigableSet<Account> byAge = new TreeSet<>(Comparator.comparingLong(Account::first));
    private final NavigableSet<Account> bySize =
            new TreeSet<>(Comparator.comparingLong(Account::bytes).thenComparingLong(Account::id));
    private long total;

    /** Copy of a {@link HistoryAccountRow}. */
    record Account(long id, long first, long end, long bytes) {}

    HistoryAccounts(Rows rows) {
        this.rows = rows;
    }

    /** Continues from the state in the store. */
    void load() {
        for (var stored : rows.scan(Tables.HISTORY_ACCOUNTS, Tables.HISTORY_ACCOUNTS.key(), Integer.MAX_VALUE)) {
            HistoryAccountRow row = stored.row();
            index(new Account(stored.key().number(0), row.getFirst(), row.getEnd(), row.getBytes()));
        }
    }

    /** Returns the account with the oldest row of a history that has rows. */
    Account oldest(HistoryHeadRow.Builder head) {
        return head.getBytes() > total ? unassigned(head) : byAge.first();
    }

    /** Returns the account with the most bytes of a history that has rows. */
    Account largest(HistoryHeadRow.Builder head) {
        return bySize.isEmpty() || head.getBytes() - total >= bySize.last().bytes() ? unassigned(head) : bySize.last();
    }

    private Account unassigned(HistoryHeadRow.Builder head) {
        return new Account(NONE, head.getFloor(), 0, head.getBytes() - total);
    }

    /** Adds the newest row of the history, which has the revisions after {@code key} up to {@code revision}. */
    void add(long id, long key, long revision, long bytes) {
        if (id == NONE) {
            return;
        }
        Account before = byId.get(id);
        if (before == null) {
            write(new Account(id, key, revision, bytes));
            return;
        }
        if (before.end() != key) {
            rows.insertUnread(
                    Tables.HISTORY_LINKS,
                    Tables.HISTORY_LINKS.key(before.end()),
                    HistoryLinkRow.newBuilder().setNext(key).build());
        }
        unindex(before);
        write(new Account(id, before.first(), revision, before.bytes() + bytes));
    }

    /** Removes the oldest row of an account, which ends at that revision. */
    void removeFirst(Account account, long revision, long bytes) {
        if (account.id() == NONE) {
            return;
        }
        long work = rows.work();
        unindex(account);
        if (revision == account.end()) {
            rows.deleteUnread(Tables.HISTORY_ACCOUNTS, Tables.HISTORY_ACCOUNTS.key(account.id()));
        } else {
            write(new Account(account.id(), takeLink(revision), account.end(), account.bytes() - bytes));
        }
        rows.forgetWorkSince(work);
    }

    private long takeLink(long revision) {
        Key key = Tables.HISTORY_LINKS.key(revision);
        HistoryLinkRow link = rows.get(Tables.HISTORY_LINKS, key);
        if (link == null) {
            return revision;
        }
        rows.deleteUnread(Tables.HISTORY_LINKS, key);
        return link.getNext();
    }

    private void write(Account account) {
        HistoryAccountRow row = HistoryAccountRow.newBuilder()
                .setFirst(account.first())
                .setEnd(account.end())
                .setBytes(account.bytes())
                .build();
        rows.upsert(Tables.HISTORY_ACCOUNTS, Tables.HISTORY_ACCOUNTS.key(account.id()), row);
        index(account);
    }

    private void index(Account account) {
        byId.put(account.id(), account);
        byAge.add(account);
        bySize.add(account);
        total += account.bytes();
    }

    private void unindex(Account account) {
        byId.remove(account.id());
        byAge.remove(account);
        bySize.remove(account);
        total -= account.bytes();
    }
}
