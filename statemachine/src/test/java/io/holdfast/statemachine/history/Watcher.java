// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.history;

import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Feed;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Subscribe;
import io.holdfast.protocol.v1.WatchEvent;
import io.holdfast.statemachine.Script;
import io.holdfast.statemachine.StateCursor;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Watch of the history of a {@link Script}, which reports events as text. A feed is a name, or a prefix with {@code *}
 * behind it, as in the line {@code a subscribe jobs/*}.
 */
public final class Watcher {
    private final Script script;
    private final WatchFilter filter;
    private long position;

    /** Watches after a revision. It does not subscribe. */
    public Watcher(Script script, String feed, String keyPrefix, long after) {
        this.script = script;
        this.filter = new WatchFilter(feed(feed), keyPrefix);
        this.position = after;
    }

    /** Subscribes in the session {@code watcher}, and watches from now on. */
    public static Watcher of(Script script, String feed) {
        return new Watcher(
                script,
                feed,
                "",
                script.call(script.session("watcher"), subscribing(feed))
                        .getDone()
                        .getRevision());
    }

    public static Feed feed(String text) {
        return Feed.newBuilder()
                .setName(text.replace("*", ""))
                .setPrefix(text.endsWith("*"))
                .build();
    }

    public static Command.Builder subscribing(String feed) {
        return Command.newBuilder().setSubscribe(Subscribe.newBuilder().setFeed(feed(feed)));
    }

    public long position() {
        return position;
    }

    /** Returns the next page, and moves behind it. */
    public HistoryPage read(long maxBytes) {
        try (StateCursor cursor = script.kernel().openCursor()) {
            HistoryPage page = cursor.history(filter, position, maxBytes);
            position = page.through();
            return page;
        }
    }

    /**
     * Returns all new events, with a comma between those of a batch and a semicolon between batches; or the {@link
     * RefusalCode} that ends the watch.
     */
    public String next() {
        HistoryPage page = read(Long.MAX_VALUE);
        return page.ended() != null
                ? page.ended().getCode().name()
                : page.batches().stream()
                        .map(batch -> batch.events().stream().map(this::tell).collect(Collectors.joining(", ")))
                        .collect(Collectors.joining("; "));
    }

    private String tell(WatchEvent event) {
        String details = switch (event.getChangeCase()) {
            case PUT ->
                " " + script.tell(event.getPut().getKey()) + "="
                        + script.tell(event.getPut().getValue());
            case REMOVED ->
                " " + script.tell(event.getRemoved().getKey()) + " by "
                        + lower(event.getRemoved().getCause());
            case VALUE -> " " + script.tell(event.getValue());
            case FLAG -> " " + event.getFlag();
            case COUNT -> " " + event.getCount();
            case GRANTED -> " " + script.tellToken(event.getGranted().getToken());
            case RELEASED -> " " + script.tellToken(event.getReleased().getToken());
            default -> "";
        };
        return event.getName() + " " + lower(event.getChangeCase()) + details;
    }

    private static String lower(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
