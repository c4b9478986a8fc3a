// SPDX-License-Identifier: Apache-2.0
//
// JVMTI agent of `bench/run cost`. It connects to the Unix socket that its option names, sends its process id, and
// answers requests of one byte. Each answer ends with an empty line.
//
//   a  Returns the bytes that all threads have allocated on the heap; -1 before Java 17.0.9.
//   b  Begins to count the methods that threads enter. The JVM then only interprets.
//   e  Ends that, and returns the lines "count class.method". A method of the JDK counts for its nearest other caller.
#include <jvmti.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

enum { SLOTS = 1 << 18, MAX_DEPTH = 24, FRAMES = 4 };

// Hash table of the methods. It has ten times as many slots as a node uses.
static struct slot {
    jmethodID method;
    long count;
    char *type, *name;
    int in_jdk;
} slots[SLOTS];

static struct sockaddr_un address = {.sun_family = AF_UNIX};

static struct slot *find(jvmtiEnv *ti, jmethodID method) {
    for (uintptr_t i = ((uintptr_t) method >> 3) * 2654435761u;; i++) {
        struct slot *slot = &slots[i % SLOTS];
        if (slot->method == NULL && __sync_bool_compare_and_swap(&slot->method, NULL, method)) {
            jclass type;
            (*ti)->GetMethodDeclaringClass(ti, method, &type);
            (*ti)->GetClassSignature(ti, type, &slot->type, NULL);
            (*ti)->GetMethodName(ti, method, &slot->name, NULL, NULL);
            char *name = slot->type;
            slot->in_jdk = !strncmp(name, "Ljava", 5) || !strncmp(name, "Ljdk/", 5) || !strncmp(name, "Lsun/", 5);
        }
        if (slot->method == method) return slot;
    }
}

static void JNICALL entered(jvmtiEnv *ti, JNIEnv *jni, jthread thread, jmethodID method) {
    struct slot *slot = find(ti, method);
    for (int from = 1; slot->in_jdk && from < MAX_DEPTH; from += FRAMES) {
        jvmtiFrameInfo frames[FRAMES];
        jint count;
        if ((*ti)->GetStackTrace(ti, NULL, from, FRAMES, frames, &count) != JVMTI_ERROR_NONE) break;
        for (int i = 0; i < count && slot->in_jdk; i++) slot = find(ti, frames[i].method);
    }
    __sync_fetch_and_add(&slot->count, 1);
}

static long allocated(JNIEnv *jni) {
    jclass factory = (*jni)->FindClass(jni, "java/lang/management/ManagementFactory");
    jmethodID get = (*jni)->GetStaticMethodID(jni, factory, "getThreadMXBean", "()Ljava/lang/management/ThreadMXBean;");
    jobject bean = (*jni)->CallStaticObjectMethod(jni, factory, get);
    jmethodID sum = (*jni)->GetMethodID(jni, (*jni)->GetObjectClass(jni, bean), "getTotalThreadAllocatedBytes", "()J");
    (*jni)->ExceptionClear(jni);
    return sum == NULL ? -1 : (*jni)->CallLongMethod(jni, bean, sum);
}

static void JNICALL serve(jvmtiEnv *ti, JNIEnv *jni, void *unused) {
    int peer = socket(AF_UNIX, SOCK_STREAM, 0);
    if (connect(peer, (struct sockaddr *) &address, sizeof address) != 0) return;
    dprintf(peer, "%d\n\n", getpid());
    for (char request; read(peer, &request, 1) == 1; dprintf(peer, "\n")) {
        if (request == 'a') {
            dprintf(peer, "%ld\n", allocated(jni));
            continue;
        }
        jvmtiEventMode mode = request == 'b' ? JVMTI_ENABLE : JVMTI_DISABLE;
        (*ti)->SetEventNotificationMode(ti, mode, JVMTI_EVENT_METHOD_ENTRY, NULL);
        for (struct slot *slot = slots; slot < slots + SLOTS; slot++) {
            if (request == 'e' && slot->count > 0 && slot->name != NULL) {
                dprintf(peer, "%ld %.*s.%s\n", slot->count, (int) strlen(slot->type) - 2, slot->type + 1, slot->name);
            }
            slot->count = 0;
        }
    }
}

static void JNICALL started(jvmtiEnv *ti, JNIEnv *jni, jthread main) {
    jclass type = (*jni)->FindClass(jni, "java/lang/Thread");
    jthread thread = (*jni)->NewObject(jni, type, (*jni)->GetMethodID(jni, type, "<init>", "()V"));
    (*ti)->RunAgentThread(ti, thread, serve, NULL, JVMTI_THREAD_NORM_PRIORITY);
}

JNIEXPORT jint JNICALL Agent_OnLoad(JavaVM *vm, char *option, void *reserved) {
    jvmtiEnv *ti;
    if (option == NULL || (*vm)->GetEnv(vm, (void **) &ti, JVMTI_VERSION_1_2) != JNI_OK) return JNI_ERR;
    snprintf(address.sun_path, sizeof address.sun_path, "%s", option);
    jvmtiEventCallbacks callbacks = {.MethodEntry = entered, .VMInit = started};
    (*ti)->AddCapabilities(ti, &(jvmtiCapabilities){.can_generate_method_entry_events = 1});
    (*ti)->SetEventCallbacks(ti, &callbacks, sizeof callbacks);
    return (*ti)->SetEventNotificationMode(ti, JVMTI_ENABLE, JVMTI_EVENT_VM_INIT, NULL);
}
