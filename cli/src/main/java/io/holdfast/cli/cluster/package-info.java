// SPDX-License-Identifier: Apache-2.0
/** Commands that administer a running cluster. */
@NullMarked
package io.holdfast.cli.cluster;

import org.jspecify.annotations.NullMarked;
