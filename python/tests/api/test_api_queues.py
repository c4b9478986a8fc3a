# SPDX-License-Identifier: Apache-2.0
"""Queues, batches and deliveries."""

import queue

import pytest
from samples import Job

from holdfast import errors


def test_batches_bounds_and_shutdown(client):
    jobs = client.queue(None, 3)
    jobs.put_many([])
    jobs.put_many([None, 2])
    with pytest.raises(queue.Full):
        jobs.put_many([3, 4], timeout=0)
    jobs.put_nowait(3)
    assert (jobs.full(), jobs.get(), jobs.get_many(5), jobs.get_many(5, 0), jobs.empty()) == (
        True,
        None,
        [2, 3],
        [],
        True,
    )
    with pytest.raises(queue.Empty):
        jobs.get(False)
    assert not jobs.join(0)
    jobs.task_done(3)
    assert jobs.join()
    jobs.shutdown()
    with pytest.raises(errors.QueueShutDownError):
        jobs.get()


def test_delayed_items(client):
    jobs = client.queue()
    ticket = jobs.put_delayed("late", 1000)
    jobs.put_delayed("soon", 0.01)
    delivery = jobs.receive()
    delivery.nack(1000)
    assert (delivery.value, jobs.qsize()) == ("soon", 0)
    assert [jobs.cancel_delayed(each) for each in (ticket, ticket, delivery.id)] == [True, False, True]


def test_a_block_acknowledges_unless_it_fails(client):
    failed = client.queue()
    jobs = client.queue(max_deliveries=2, dead_letter=failed)
    jobs.put_many([0, 1, 2, 3])
    for count in (1, 2):
        with pytest.raises(ZeroDivisionError), jobs.receive() as delivery:
            assert delivery.deliveries == count
            print(1 / delivery.value)
    with jobs.receive() as delivery:
        assert delivery.value == 1
    with pytest.raises(errors.NotHeldError):
        delivery.ack()
    jobs.ack_many(jobs.receive_many(9))
    assert (jobs.join(0), failed.copy()) == (True, [0])


def test_a_delivery_of_a_lost_session_cannot_acknowledge_the_next_one(client, name, end_session):
    jobs = client.queue(name)
    jobs.put("job")
    lost = jobs.receive()
    step = lost.ack.step()
    end_session(client)
    again = jobs.receive()
    with pytest.raises(errors.DeliveryLostError):
        lost.ack()
    with pytest.raises(errors.SessionLostError):
        client.transaction(then=[step])
    again.ack()


def test_undecodable_items_are_not_lost(clients, client, name):
    trusting, jobs = clients(pickle=True).queue(name), client.queue(name)
    trusting.put_many([Job("a"), "plain"])
    with pytest.raises(errors.DecodingError), jobs.receive() as delivery:
        print(delivery.value)
    with pytest.raises(errors.DecodingError) as refused:
        jobs.get_many(2)
    assert refused.value.values[1] == "plain"
    jobs.put_many(refused.value.values)
    assert trusting.get_many(2) == [Job("a"), "plain"]
