// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.array;

import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.PagedRead;
import io.holdfast.client.internal.command.ReadCursor;
import io.holdfast.protocol.v1.ArrayPage;
import io.holdfast.protocol.v1.Cells;
import io.holdfast.protocol.v1.Slice;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Reads and writes ranges of cells. */
record CellRanges(ArrayRequests requests, CommandExecutor executor) {
    /** Reads a slice at one point in time, with as many messages as necessary. */
    <A> A read(Slice slice, CellFormat<A> format) {
        return executor.reads().read(reading(slice, format));
    }

    <A> CompletableFuture<A> readAsync(Slice slice, CellFormat<A> format) {
        return executor.reads().readAsync(reading(slice, format));
    }

    private <A> PagedRead<ArrayPage, A> reading(Slice slice, CellFormat<A> format) {
        return new PagedRead<>(
                requests.page(slice, 0),
                first -> first.getNext() == 0,
                first -> format.decoder().apply(List.of(first.getCells())),
                cursor -> read(cursor, slice, format));
    }

    /** Reads a slice from the state of a cursor. */
    <A> A read(ReadCursor cursor, Slice slice, CellFormat<A> format) {
        return format.decoder().apply(pages(cursor, slice));
    }

    private List<Cells> pages(ReadCursor cursor, Slice slice) {
        List<Cells> pages = new ArrayList<>();
        long skip = 0;
        do {
            ArrayPage page = cursor.query(requests.page(slice, skip));
            pages.add(page.getCells());
            skip = page.getNext();
        } while (skip != 0);
        return pages;
    }

    void write(Slice slice, Cells cells) {
        executor.execute(requests.setRange(slice, executor.limits().checkedCells(cells)));
    }

    CompletableFuture<@Nullable Void> writeAsync(Slice slice, Cells cells) {
        return executor.executeAsync(requests.setRange(slice, executor.limits().checkedCells(cells)));
    }
}
