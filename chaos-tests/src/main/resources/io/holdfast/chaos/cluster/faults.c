// SPDX-License-Identifier: Apache-2.0
/*
 * Injects faults of the disk and of the wall clock into a process that loads it with LD_PRELOAD. The disk faults affect
 * the files below FAULTS_WATCH. SystemFaults.java sets the faults in the file FAULTS_CONTROL, which both processes map.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <pthread.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/statvfs.h>
#include <sys/time.h>
#include <sys/uio.h>
#include <time.h>
#include <unistd.h>

#define SECOND 1000000000LL

/* Declares `next`, the function that this library hides. */
#define NEXT(name)                                                                                                     \
    static __typeof__(name) *next;                                                                                     \
    if (next == NULL) {                                                                                                \
        next = dlsym(RTLD_NEXT, #name);                                                                                \
    }

enum disk { HEALTHY, WRITE_ERROR, SYNC_ERROR, FULL, READ_ONLY, SLOW, STALLED, FROZEN, LIMITED };

struct control {
    _Atomic int64_t disk, disk_calls, clock_offset, drift_percent, drift_since, clock_calls, sync_millis, free_bytes;
};

static struct control no_faults;
static struct control *control = &no_faults;
static const char *watched;

__attribute__((constructor)) static void begin(void) {
    const char *path = getenv("FAULTS_CONTROL");
    watched = getenv("FAULTS_WATCH");
    if (path == NULL || watched == NULL) {
        return;
    }
    int fd = open(path, O_RDWR | O_CLOEXEC);
    void *mapped = mmap(NULL, sizeof *control, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
    if (mapped == MAP_FAILED) {
        perror(path);
        abort();
    }
    close(fd);
    control = mapped;
}

/* Returns whether the file is in the watched folder, and counts the call if it is. */
static int is_affected(int fd) {
    char link[40];
    char path[PATH_MAX];
    snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
    ssize_t length = strlen(watched);
    if (readlink(link, path, sizeof path) < length || strncmp(path, watched, length) != 0) {
        return 0;
    }
    control->disk_calls++;
    return 1;
}

static void block_while(int64_t disk) {
    while (control->disk == disk) {
        usleep(50000);
    }
}

static int write_fails(int fd) {
    int64_t disk = control->disk;
    if (disk == FROZEN && is_affected(fd)) {
        block_while(FROZEN);
    }
    int error = disk == WRITE_ERROR ? EIO : disk == FULL ? ENOSPC : disk == READ_ONLY ? EROFS : 0;
    if (error == 0 || !is_affected(fd)) {
        return 0;
    }
    errno = error;
    return 1;
}

static int sync_fails(int fd) {
    int64_t disk = control->disk;
    if ((disk != SYNC_ERROR && disk != SLOW && disk != STALLED && disk != FROZEN) || !is_affected(fd)) {
        return 0;
    }
    if (disk == SYNC_ERROR) {
        errno = EIO;
        return 1;
    }
    if (disk == SLOW) {
        usleep(control->sync_millis * 1000);
    } else {
        block_while(disk);
    }
    return 0;
}

ssize_t write(int fd, const void *bytes, size_t length) {
    NEXT(write)
    return write_fails(fd) ? -1 : next(fd, bytes, length);
}

ssize_t pwrite64(int fd, const void *bytes, size_t length, off64_t at) {
    NEXT(pwrite64)
    return write_fails(fd) ? -1 : next(fd, bytes, length, at);
}

ssize_t pwrite(int fd, const void *bytes, size_t length, off_t at) {
    return pwrite64(fd, bytes, length, at);
}

ssize_t writev(int fd, const struct iovec *parts, int count) {
    NEXT(writev)
    return write_fails(fd) ? -1 : next(fd, parts, count);
}

int fsync(int fd) {
    NEXT(fsync)
    return sync_fails(fd) ? -1 : next(fd);
}

int fdatasync(int fd) {
    NEXT(fdatasync)
    return sync_fails(fd) ? -1 : next(fd);
}

/* Limits every path, because a node asks only for the free space of its data folder. */
int statvfs64(const char *restrict path, struct statvfs64 *restrict volume) {
    NEXT(statvfs64)
    int result = next(path, volume);
    if (result == 0 && control->disk == LIMITED) {
        volume->f_bfree = volume->f_bavail = control->free_bytes / volume->f_frsize;
    }
    return result;
}

/* Returns the nanoseconds by which the wall clock is wrong. */
static int64_t clock_error(void) {
    int64_t percent = control->drift_percent;
    struct timespec now = {0};
    if (percent != 0) {
        clock_gettime(CLOCK_MONOTONIC, &now);
    }
    return control->clock_offset + (now.tv_sec * SECOND + now.tv_nsec - control->drift_since) / 100 * percent;
}

static struct timespec shifted(const struct timespec *time, int64_t nanos) {
    int64_t fraction = time->tv_nsec + nanos % SECOND + SECOND;
    return (struct timespec) {time->tv_sec + nanos / SECOND + fraction / SECOND - 1, fraction % SECOND};
}

int clock_gettime(clockid_t clock, struct timespec *time) {
    NEXT(clock_gettime)
    int result = next(clock, time);
    int64_t error = clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE ? clock_error() : 0;
    if (result == 0 && error != 0) {
        control->clock_calls++;
        *time = shifted(time, error);
    }
    return result;
}

int gettimeofday(struct timeval *restrict time, void *restrict zone) {
    struct timespec now;
    int result = clock_gettime(CLOCK_REALTIME, &now);
    *time = (struct timeval) {now.tv_sec, now.tv_nsec / 1000};
    return result;
}

/*
 * Converts a deadline on the wrong clock to the kernel's clock. Otherwise a thread whose clock is behind would spin.
 * Deadlines on the monotonic clock count from the boot, so they are far smaller.
 */
int pthread_cond_timedwait(pthread_cond_t *condition, pthread_mutex_t *mutex, const struct timespec *deadline) {
    static __typeof__(pthread_cond_timedwait) *next;
    if (next == NULL) {
        void *current = dlvsym(RTLD_NEXT, "pthread_cond_timedwait", "GLIBC_2.3.2"); /* dlsym may find an older one */
        next = current != NULL ? current : dlsym(RTLD_NEXT, "pthread_cond_timedwait");
    }
    struct timespec real = shifted(deadline, deadline->tv_sec > 1000000000 ? -clock_error() : 0);
    return next(condition, mutex, &real);
}
