// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.gate;

import java.util.List;

/** Group of red gates. The suite finds each class of this package whose name ends with {@code Gates}. */
interface Gates {

    List<RedGate> gates();
}
