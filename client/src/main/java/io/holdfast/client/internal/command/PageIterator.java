// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.command;

import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over the rows of an object, and keeps one page in memory. Not thread-safe.
 *
 * @param <P> a page
 * @param <R> a row
 */
public final class PageIterator<P, R> implements Iterator<R> {
    /** Rows in the first page of an iterator of the API. Many callers need only the first rows. */
    public static final int FIRST_PAGE = 100;

    /** Rows in other pages. */
    public static final int PAGE = 1_000;

    private final Function<P, List<R>> content;
    private final Predicate<P> isLast;
    private final UnaryOperator<P> following;
    private P page;
    private Iterator<R> rows;

    /** Begins with a page. {@code following} reads the page after one that is not the last. */
    public PageIterator(P first, Function<P, List<R>> content, Predicate<P> isLast, UnaryOperator<P> following) {
        this.content = content;
        this.isLast = isLast;
        this.following = following;
        this.page = first;
        this.rows = content.apply(first).iterator();
    }

    @Override
    public boolean hasNext() {
        while (!rows.hasNext() && !isLast.test(page)) {
            page = following.apply(page);
            rows = content.apply(page).iterator();
        }
        return rows.hasNext();
    }

    @Override
    public R next() {
        if (!hasNext()) {
            throw new NoSuchElementException("There is no further element");
        }
        return rows.next();
    }

    /** Returns an iterator over the decoded rows. It can also remove a row that it has failed to decode. */
    public <T extends @Nullable Object> Iterator<T> decoded(Function<R, T> decoder, Consumer<R> remover) {
        return new Iterator<T>() {
            private @Nullable R last;

            @Override
            public boolean hasNext() {
                return PageIterator.this.hasNext();
            }

            @Override
            public T next() {
                last = PageIterator.this.next();
                return decoder.apply(last);
            }

            @Override
            public void remove() {
                if (last == null) {
                    throw new IllegalStateException("Call next() first, and then remove() at most once.");
                }
                remover.accept(last);
                last = null;
            }
        };
    }
}
