// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.api;

import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.Message;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.StepResult;
import io.holdfast.protocol.v1.Transaction;
import io.holdfast.protocol.v1.TransactionReply;
import io.holdfast.protocol.v1.TransactionStep;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Converts the reply to a command into flat JSON, and adds the text of a hold to each grant.
 *
 * @param heldLock the lock of the hold in the request, which a wait for a condition acquires again
 */
record ReplyWriter(String cluster, long heldLock) {
    private static final OneofDescriptor CONTENT =
            Reply.getDescriptor().getRealOneofs().get(0);
    private static final OneofDescriptor OPERATION =
            Command.getDescriptor().getRealOneofs().get(0);

    Map<String, Object> write(Command command, Reply reply) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("revision", Long.toString(reply.getRevision()));
        if (reply.hasTransaction()) {
            json.put("succeeded", reply.getTransaction().getSucceeded());
            json.put("results", results(command.getTransaction(), reply.getTransaction()));
        } else if (reply.hasDecided()) {
            json.put("decided", reply.getDecided());
        } else {
            json.putAll(JsonForm.write((Message) reply.getField(reply.getOneofFieldDescriptor(CONTENT))));
        }
        if (json.containsKey("hold_count")) {
            json.put("hold", Holds.text(cluster, hold(command, reply, json)));
        }
        return json;
    }

    private Holds.Hold hold(Command command, Reply reply, Map<String, Object> grant) {
        Map<String, Object> asked =
                JsonForm.write((Message) command.getField(command.getOneofFieldDescriptor(OPERATION)));
        long token = number(grant, "token");
        if (reply.getObject() == 0) {
            return new Holds.Hold(heldLock, token, number(asked, "owner_tag"), false);
        }
        long ofKey = number(grant, "lock");
        long lock = ofKey != 0 ? ofKey : reply.getObject();
        grant.put("lock", Long.toString(lock));
        return new Holds.Hold(lock, token, reply.getOwnerTag(), Boolean.TRUE.equals(asked.get("shared")));
    }

    private static long number(Map<String, Object> json, String name) {
        return Long.parseLong(json.getOrDefault(name, "0").toString());
    }

    private List<Object> results(Transaction transaction, TransactionReply reply) {
        List<TransactionStep> steps = reply.getSucceeded() ? transaction.getThenList() : transaction.getOtherwiseList();
        List<Object> results = new ArrayList<>();
        for (StepResult result : reply.getResultsList()) {
            results.add(
                    switch (result.getResultCase()) {
                        case REPLY -> write(steps.get(results.size()).getCommand(), result.getReply());
                        case ANSWER -> JsonForm.write(result.getAnswer());
                        case RESULT_NOT_SET -> Map.of();
                    });
        }
        return results;
    }
}
