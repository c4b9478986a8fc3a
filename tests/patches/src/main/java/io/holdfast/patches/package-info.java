// SPDX-License-Identifier: Apache-2.0
/** Plants bugs in the sources of the nodes, for the seeded bugs of worlds and the red gates of chaos runs. */
@NullMarked
package io.holdfast.patches;

import org.jspecify.annotations.NullMarked;
