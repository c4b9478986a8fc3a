// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

/** Workload that is too heavy or too special for the presets. Only a run that names it uses it. */
public interface ScenarioWorkload extends Workload {}
