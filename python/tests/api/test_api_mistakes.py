# SPDX-License-Identifier: Apache-2.0
"""Likely mistakes of a program get an error that names them."""

import pytest

import holdfast


async def coroutine(*_):
    pass


@pytest.mark.parametrize(
    ("mistake", "message"),
    [
        (lambda c: (read := c.value().get.step()).at_least(1) and read.at_most(5), "without `and`"),
        (lambda c: c.transaction(when=[c.value().get.step() == 0]), "bool is no condition"),
        (lambda c: c.transact(coroutine), "cannot await"),
        (lambda c: c.barrier(None, 1, coroutine).wait(), "cannot await"),
        (lambda c: c.latch(None, None), "NoneType"),
        (lambda c: c.latch(None, 0).try_set_count(None), "NoneType"),
        (lambda c: c.semaphore(None, None), "NoneType"),
        (lambda c: c.queue(dead_letter="failed"), "'failed' is no shared object"),
        (lambda c: c.lock_all([c.lock()]), "is no lock"),
        (lambda c: holdfast.Client(timeout=3), "no option 'timeout'.*connect_timeout"),
    ],
)
def test_mistake(client, mistake, message):
    with pytest.raises(TypeError, match=message):
        mistake(client)
