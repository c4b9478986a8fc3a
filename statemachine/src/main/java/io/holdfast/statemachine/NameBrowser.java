// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine;

import static io.holdfast.statemachine.OperatorView.CHUNK;
import static io.holdfast.statemachine.OperatorView.EXAMINED;
import static io.holdfast.statemachine.OperatorView.PAGE;

import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.BrowsePage;
import io.holdfast.protocol.v1.Inspection;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.ListedObject;
import io.holdfast.protocol.v1.NamedObject;
import io.holdfast.protocol.v1.Right;
import io.holdfast.statemachine.access.ObjectRights;
import io.holdfast.statemachine.access.QueryCheck;
import io.holdfast.statemachine.contents.ContentAdapter;
import io.holdfast.statemachine.core.ObjectRegistry;
import io.holdfast.statemachine.rows.LockRow;
import io.holdfast.statemachine.rows.NameRow;
import io.holdfast.statemachine.rows.UsageRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.KeyLocks;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Builds one page of the names below a prefix. The store has no index but that of names, so other orders scan. */
public final class NameBrowser {
    private final OperatorView state;
    private final View view;
    private final String prefix;
    private final Kind kind;
    private final List<QueryCheck.NameRange> visible;
    private final BrowsePage.Builder page = BrowsePage.newBuilder();

    /** Order of a page. All but {@code NAME} begin with the greatest number. */
    public enum Order {
        NAME,
        NEWEST,
        BYTES,
        WAITERS
    }

    private record Ranked(long object, long measure) {}

    /** Creates a browser for one kind, or for all if the kind is unspecified. */
    public NameBrowser(OperatorView state, String prefix, Kind kind) {
        this.state = state;
        this.view = state.context.view();
        this.prefix = prefix;
        this.kind = kind;
        this.visible = state.check.visibleNames();
    }

    /**
     * Returns the page. Call it only once.
     *
     * @param hasFolders whether names with a further '/' are grouped; only for the order of names
     * @param after the {@code next} of the page before; empty for the first page
     * @param shorten removes large values from each object, before the next one is read
     */
    public BrowsePage page(Order order, boolean hasFolders, String after, UnaryOperator<ListedObject.Builder> shorten) {
        List<Long> objects = order == Order.NAME ? byName(hasFolders, after) : byRank(order, after);
        objects.forEach(object -> page.addObjects(shorten.apply(describe(state.named(object)))));
        return page.setIncomplete(page.getIncomplete() || state.isIncomplete()).build();
    }

    private List<Long> byName(boolean hasFolders, String first) {
        List<Long> objects = new ArrayList<>();
        Key from = QueryHandler.max(Tables.NAMES.key(prefix), Tables.NAMES.key(first));
        int examined = 0;
        for (var rows = names(from); !rows.isEmpty(); rows = names(from)) {
            for (View.Row<NameRow> row : rows) {
                String name = row.key().text(0);
                boolean matches = hasKind(row.row().getObject());
                if (++examined > EXAMINED || (matches && objects.size() + page.getFoldersCount() == PAGE)) {
                    page.setNext(name).setIncomplete(examined > EXAMINED);
                    return objects;
                }
                from = row.key().next();
                String folder = hasFolders ? name.substring(0, name.indexOf('/', prefix.length()) + 1) : "";
                if (matches && folder.isEmpty()) {
                    objects.add(row.row().getObject());
                } else if (matches) {
                    page.addFolders(folder);
                    from = Tables.NAMES.key(folder).afterPrefix();
                    break;
                }
            }
        }
        return objects;
    }

    private List<Long> byRank(Order order, String after) {
        long skipped = ContentAdapter.position(after);
        List<Long> objects = rank(order).stream()
                .map(Ranked::object)
                .filter(this::hasKind)
                .skip(skipped)
                .limit(PAGE + 1)
                .toList();
        page.setNext(objects.size() > PAGE ? Long.toString(skipped + PAGE) : "");
        return objects.subList(0, Math.min(PAGE, objects.size()));
    }

    private List<Ranked> rank(Order order) {
        Map<Long, Long> waiters = order == Order.WAITERS ? waiters() : Map.of();
        List<Ranked> ranked = new ArrayList<>();
        List<View.Row<NameRow>> rows = names(Tables.NAMES.key(prefix));
        while (!rows.isEmpty() && ranked.size() < EXAMINED) {
            for (View.Row<NameRow> row : rows) {
                long object = row.row().getObject();
                long measure = switch (order) {
                    case BYTES -> bytes(row.key().text(0));
                    case WAITERS -> waiters.getOrDefault(object, 0L);
                    case NAME, NEWEST -> object;
                };
                ranked.add(new Ranked(object, measure));
            }
            rows = names(rows.get(rows.size() - 1).key().next());
        }
        page.setIncomplete(!rows.isEmpty());
        ranked.sort(Comparator.comparingLong(Ranked::measure).reversed());
        return ranked;
    }

    /** Counts the waits of each object. Those for a key count for its table. */
    private Map<Long, Long> waiters() {
        Map<Long, Long> awaited = new TreeMap<>();
        state.search(Tables.PARKED, wait -> awaited.merge(wait.row().getObject(), 1L, Long::sum));
        Map<Long, Long> counts = new TreeMap<>();
        awaited.forEach((object, count) -> {
            LockRow key = KeyLocks.find(view, object);
            counts.merge(key == null ? object : key.getTable(), count, Long::sum);
        });
        counts.keySet().removeIf(object -> !state.mayInspect(object));
        return counts;
    }

    private List<View.Row<NameRow>> names(Key from) {
        return QueryHandler.scan(view, visible, from, Tables.NAMES.key(prefix).afterPrefix(), CHUNK);
    }

    private boolean hasKind(long object) {
        return kind == Kind.KIND_UNSPECIFIED
                || ObjectRegistry.require(view, new ObjectId(object)).getKind() == kind;
    }

    /** Returns 0 for a caller that may only create the name. */
    private long bytes(String name) {
        ObjectRights rights = state.check.rights();
        boolean isAllowed = Stream.of(Right.RIGHT_READ, Right.RIGHT_WRITE, Right.RIGHT_MANAGE)
                .anyMatch(right -> rights.policy().allows(rights.caller().user(), right, name));
        UsageRow usage = isAllowed ? view.get(Tables.NAME_USAGE, Tables.NAME_USAGE.key(name)) : null;
        return usage == null ? 0 : usage.getBytes();
    }

    private ListedObject.Builder describe(NamedObject object) {
        ListedObject.Builder listed = ListedObject.newBuilder().setBytes(bytes(object.getName()));
        return state.mayInspect(object.getObject())
                ? listed.setInspection(state.inspect(object.getObject(), ""))
                : listed.setInspection(Inspection.newBuilder()
                        .setObject(object.getObject())
                        .setName(object.getName())
                        .setKind(object.getKind()));
    }
}
