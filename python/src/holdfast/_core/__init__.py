# SPDX-License-Identifier: Apache-2.0
"""Sessions with a cluster, as docs/protocol.md describes them. Not API. Begin with `link`.

One thread for each link owns the connections and the state of the session. Callers append to a queue, or use a loan.
So a signal handler, a finalizer or a KeyboardInterrupt at any point of a call cannot corrupt a session.
"""
