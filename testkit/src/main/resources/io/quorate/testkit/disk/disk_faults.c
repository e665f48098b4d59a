/*
 * A disk that fails on demand, for a process started with LD_PRELOAD. While the file $DISK_FAULT_TRIGGER holds one of the
 * words below, the files under $DISK_FAULT_DIRECTORY fail:
 *
 *   sync   fsync, fdatasync and writes with O_DSYNC fail with EIO
 *   space  writes fail with ENOSPC
 *   short  writes take half of what they are given; with O_DIRECT, in whole blocks
 *   cached files cannot be opened with O_DIRECT
 *
 * If $DISK_FAULT_TRACE names a file, it gets a line for each fsync, fdatasync, write with O_DSYNC and statx
 * under that directory.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/types.h>
#include <unistd.h>

#define MAX_PATH 4096
#define BLOCK 4096

static int is_ours(const char *path) {
    const char *directory = getenv("DISK_FAULT_DIRECTORY");
    return directory != NULL && strncmp(path, directory, strlen(directory)) == 0;
}

/* Returns the path of an open file; empty if it has none. */
static const char *path_of(int fd, char path[MAX_PATH]) {
    char link[64];
    snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
    ssize_t length = readlink(link, path, MAX_PATH - 1);
    path[length < 0 ? 0 : length] = '\0';
    return path;
}

static void trace(const char *name, const char *path) {
    const char *file = getenv("DISK_FAULT_TRACE");
    if (file != NULL && is_ours(path)) {
        int to = open(file, O_WRONLY | O_APPEND | O_CREAT | O_CLOEXEC, 0600);
        dprintf(to, "%s %s\n", name, path);
        close(to);
    }
}

static int fails(const char *fault, int fd) {
    const char *trigger = getenv("DISK_FAULT_TRIGGER");
    char path[MAX_PATH];
    char word[16] = "";
    int saved = errno;
    int file = trigger == NULL ? -1 : open(trigger, O_RDONLY | O_CLOEXEC);
    if (file >= 0) {
        ssize_t length = read(file, word, sizeof word - 1);
        word[length < 0 ? 0 : length] = '\0';
        close(file);
    }
    errno = saved;
    return strncmp(word, fault, strlen(fault)) == 0 && is_ours(path_of(fd, path));
}

static int sync_or_fail(const char *name, int fd) {
    int (*real)(int) = (int (*)(int)) dlsym(RTLD_NEXT, name);
    char path[MAX_PATH];
    if (fails("sync", fd)) {
        errno = EIO;
        return -1;
    }
    trace(name, path_of(fd, path));
    return real(fd);
}

int fsync(int fd) {
    return sync_or_fail("fsync", fd);
}

int fdatasync(int fd) {
    return sync_or_fail("fdatasync", fd);
}

static ssize_t write_or_fail(const char *name, int fd, const void *bytes, size_t count, off64_t at) {
    ssize_t (*real)(int, const void *, size_t, off64_t) =
        (ssize_t (*)(int, const void *, size_t, off64_t)) dlsym(RTLD_NEXT, name);
    if (fails("space", fd)) {
        errno = ENOSPC;
        return -1;
    }
    int flags = fcntl(fd, F_GETFL);
    if (count > 1 && fails("short", fd)) {
        count = flags & O_DIRECT ? count / 2 / BLOCK * BLOCK : count / 2;
    }
    ssize_t written = real(fd, bytes, count, at);
    if (written >= 0 && flags & O_DSYNC) {
        char path[MAX_PATH];
        if (fails("sync", fd)) {
            errno = EIO;
            return -1;
        }
        trace("O_DSYNC", path_of(fd, path));
    }
    return written;
}

int open64(const char *path, int flags, ...) {
    va_list rest;
    va_start(rest, flags);
    int fd = openat(AT_FDCWD, path, flags | O_LARGEFILE, va_arg(rest, int));
    va_end(rest);
    if (fd >= 0 && flags & O_DIRECT && fails("cached", fd)) {
        close(fd);
        errno = EINVAL;
        return -1;
    }
    return fd;
}

ssize_t pwrite64(int fd, const void *bytes, size_t count, off64_t at) {
    return write_or_fail("pwrite64", fd, bytes, count, at);
}

ssize_t pwrite(int fd, const void *bytes, size_t count, off_t at) {
    return write_or_fail("pwrite", fd, bytes, count, at);
}

int statx(int directory, const char *path, int flags, unsigned int mask, struct statx *found) {
    int (*real)(int, const char *, int, unsigned int, struct statx *) =
        (int (*)(int, const char *, int, unsigned int, struct statx *)) dlsym(RTLD_NEXT, "statx");
    trace("statx", path);
    return real(directory, path, flags, mask, found);
}
