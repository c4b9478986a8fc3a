// SPDX-License-Identifier: Apache-2.0
//
// Library for LD_PRELOAD that makes each sync take MICROS longer, as on a network volume. Programs in Go bypass it.
#include <sys/syscall.h>
#include <unistd.h>

int fsync(int file) {
    usleep(MICROS);
    return syscall(SYS_fsync, file);
}

int fdatasync(int file) {
    usleep(MICROS);
    return syscall(SYS_fdatasync, file);
}
