// SPDX-License-Identifier: Apache-2.0
/** Summary, HTML page and JUnit XML of a run. */
@NullMarked
package io.holdfast.chaos.report;

import org.jspecify.annotations.NullMarked;
