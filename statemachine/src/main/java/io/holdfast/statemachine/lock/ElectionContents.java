// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.lock;

import io.holdfast.statemachine.contents.ContentAdapter;
import java.util.List;

/** The value of the leader of an election. */
public final class ElectionContents extends ContentAdapter {
    public ElectionContents(Source source) {
        super(source, Shape.SINGLE, 0);
    }

    @Override
    public Page page(String after, int limit) {
        var leader = source.object().getElection();
        return new Page(numbered(0, leader.hasValue() ? List.of(leader.getValue()) : List.of()), 0);
    }
}
