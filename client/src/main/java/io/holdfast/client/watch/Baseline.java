// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.watch;

/**
 * A state with its revision, from which a watch can continue. The state, with the changes {@linkplain Changes#after
 * after} the revision, gives each later state.
 *
 * <pre>{@code
 * Baseline<Map<String, Job>> start = jobs.baseline();
 * Watch<String, Job> watch = jobs.changes().after(start.revision()).watch();
 * }</pre>
 *
 * <p>A method that returns a baseline first has the cluster keep the changes, and then reads the state. Start the watch
 * within five minutes.
 *
 * @param state the result of a linearizable read
 * @param revision the revision of the state that was read
 */
public record Baseline<T>(T state, long revision) {}
