/*
 * A disk that fails on demand, for a process started with LD_PRELOAD. While the file $DISK_FAULT_TRIGGER holds one of the
 * words below, the files under $DISK_FAULT_DIRECTORY fail:
 *
 *   sync   fsync, fdatasync and writes with O_DSYNC fail with EIO
 *   space  writes fail with ENOSPC
 *   short  writes take half of what they are given; with O_DIRECT, in whole blocks
 *   cached files cannot be opened with O_DIRECT
 *
 * The trigger can also name a step: a call that writes, syncs, truncates, allocates, creates a directory, links, renames
 * or removes. Steps count from 1, and anew whenever the trigger has another text.
 *
 *   kill N  the process is killed before step N
 *   full N  from step N on, all steps that need space fail with ENOSPC; a write at step N takes half
 *   error N step N fails with EIO
 *
 * If $DISK_FAULT_TRACE names a file, it gets a line for each fsync, fdatasync, write with O_DSYNC and statx
 * under that directory, and a line that begins with "step" when step N is reached. If the directory
 * $DISK_FAULT_TRACE.synced exists, each sync copies its file there, under the number of its inode. The sync of any
 * directory lists it there, in names-INODE: each line has "d" or "f", the inode and the name of an entry.
 */
#define _GNU_SOURCE
#include <dirent.h>
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/sendfile.h>
#include <sys/stat.h>
#include <sys/types.h>
#include <sys/uio.h>
#include <unistd.h>

#define MAX_PATH 4096
#define BLOCK 4096
#define MAX_TRIGGER 32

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

static void read_trigger(char text[MAX_TRIGGER]) {
    const char *trigger = getenv("DISK_FAULT_TRIGGER");
    int saved = errno;
    int file = trigger == NULL ? -1 : open(trigger, O_RDONLY | O_CLOEXEC);
    text[0] = '\0';
    if (file >= 0) {
        ssize_t length = read(file, text, MAX_TRIGGER - 1);
        text[length < 0 ? 0 : length] = '\0';
        close(file);
    }
    errno = saved;
}

static int fails(const char *fault, int fd) {
    char path[MAX_PATH];
    char word[MAX_TRIGGER];
    read_trigger(word);
    return strncmp(word, fault, strlen(fault)) == 0 && is_ours(path_of(fd, path));
}

static long count_step(const char *trigger) {
    static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
    static char counted[MAX_TRIGGER];
    static long steps;
    pthread_mutex_lock(&lock);
    long number = steps = strcmp(trigger, counted) == 0 ? steps + 1 : 1;
    strcpy(counted, trigger);
    pthread_mutex_unlock(&lock);
    return number;
}

/* Counts a step. Returns true, and sets errno, if it fails. `count` is the length of a write, or NULL. */
static int step_fails(const char *name, const char *path, int needs_space, size_t *count) {
    char trigger[MAX_TRIGGER], fault[MAX_TRIGGER], line[MAX_TRIGGER];
    long target;
    if (!is_ours(path)) {
        return 0;
    }
    read_trigger(trigger);
    if (sscanf(trigger, "%s %ld", fault, &target) != 2) {
        return 0;
    }
    long number = count_step(trigger);
    if (number == target) {
        snprintf(line, sizeof line, "step %s", name);
        trace(line, path);
        if (strcmp(fault, "kill") == 0) {
            kill(getpid(), SIGKILL);
        } else if (strcmp(fault, "error") == 0) {
            errno = EIO;
            return 1;
        } else if (count != NULL && *count > 1) {
            *count /= 2;
            return 0;
        }
    }
    if (number >= target && needs_space && strcmp(fault, "full") == 0) {
        errno = ENOSPC;
        return 1;
    }
    return 0;
}

/* Defines a function of the C library as a step. Its body may use `buffer` for a path. */
#define STEP(type, name, parameters, arguments, failure)                                                               \
    type name parameters {                                                                                             \
        char buffer[MAX_PATH] __attribute__((unused));                                                                 \
        return (failure) ? -1 : ((type(*) parameters) dlsym(RTLD_NEXT, #name)) arguments;                              \
    }
#define ON_PATH(path, needs_space) step_fails(__func__, path, needs_space, NULL)
#define ON_FILE(needs_space) ON_PATH(path_of(fd, buffer), needs_space)

STEP(int, ftruncate, (int fd, off_t length), (fd, length), ON_FILE(0))
STEP(int, ftruncate64, (int fd, off64_t length), (fd, length), ON_FILE(0))
STEP(int, fallocate, (int fd, int mode, off_t at, off_t length), (fd, mode, at, length), ON_FILE(1))
STEP(int, mkdir, (const char *path, mode_t mode), (path, mode), ON_PATH(path, 1))
STEP(int, link, (const char *from, const char *to), (from, to), ON_PATH(to, 1))
STEP(int, rename, (const char *from, const char *to), (from, to), ON_PATH(to, 1))
STEP(int, unlink, (const char *path), (path), ON_PATH(path, 0))

static void keep_synced(int fd, const char *path) {
    const char *file = getenv("DISK_FAULT_TRACE");
    char draft[MAX_PATH], name[MAX_PATH];
    struct stat found;
    if (file == NULL || !is_ours(path) || fstat(fd, &found) != 0 || !S_ISREG(found.st_mode)) {
        return;
    }
    snprintf(draft, sizeof draft, "%s.synced/draft-%lu", file, (unsigned long) pthread_self());
    int to = open(draft, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
    if (to >= 0) {
        snprintf(name, sizeof name, "/proc/self/fd/%d", fd);
        /* Never closed: that would release the locks of the process, and let another file get this inode. */
        int from = open(name, O_RDONLY | O_CLOEXEC);
        while (sendfile(to, from, NULL, 1 << 30) > 0) {
        }
        close(to);
        snprintf(name, sizeof name, "%s.synced/%lu", file, (unsigned long) found.st_ino);
        rename(draft, name);
    }
}

static void keep_names(int fd, const char *path) {
    const char *file = getenv("DISK_FAULT_TRACE");
    char draft[MAX_PATH], name[MAX_PATH];
    struct stat found, child;
    if (file == NULL || fstat(fd, &found) != 0 || !S_ISDIR(found.st_mode)) {
        return;
    }
    snprintf(draft, sizeof draft, "%s.synced/draft-%lu", file, (unsigned long) pthread_self());
    int to = open(draft, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
    if (to < 0) {
        return;
    }
    DIR *entries = opendir(path);
    for (struct dirent *entry; entries != NULL && (entry = readdir(entries)) != NULL;) {
        int is_dots = strcmp(entry->d_name, ".") == 0 || strcmp(entry->d_name, "..") == 0;
        if (!is_dots && fstatat(fd, entry->d_name, &child, 0) == 0) {
            dprintf(to, "%c %lu %s\n", S_ISDIR(child.st_mode) ? 'd' : 'f', (unsigned long) child.st_ino, entry->d_name);
            if (is_ours(path)) {
                openat(fd, entry->d_name, O_PATH | O_CLOEXEC); /* Never closed, so no other file gets this inode. */
            }
        }
    }
    if (entries != NULL) {
        closedir(entries);
    }
    close(to);
    snprintf(name, sizeof name, "%s.synced/names-%lu", file, (unsigned long) found.st_ino);
    rename(draft, name);
}

static int sync_or_fail(const char *name, int fd) {
    int (*real)(int) = (int (*)(int)) dlsym(RTLD_NEXT, name);
    char path[MAX_PATH];
    if (step_fails(name, path_of(fd, path), 1, NULL)) {
        return -1;
    }
    if (fails("sync", fd)) {
        errno = EIO;
        return -1;
    }
    trace(name, path);
    keep_synced(fd, path);
    keep_names(fd, path);
    return real(fd);
}

int fsync(int fd) {
    return sync_or_fail("fsync", fd);
}

int fdatasync(int fd) {
    return sync_or_fail("fdatasync", fd);
}

/* A write with O_DSYNC is a sync, too. */
static ssize_t after_write(int fd, const char *path, ssize_t written) {
    if (written >= 0 && is_ours(path) && fcntl(fd, F_GETFL) & O_DSYNC) {
        if (fails("sync", fd)) {
            errno = EIO;
            return -1;
        }
        trace("O_DSYNC", path);
        keep_synced(fd, path);
    }
    return written;
}

static ssize_t write_or_fail(const char *name, int fd, const void *bytes, size_t count, off64_t at) {
    ssize_t (*real)(int, const void *, size_t, off64_t) =
        (ssize_t (*)(int, const void *, size_t, off64_t)) dlsym(RTLD_NEXT, name);
    char path[MAX_PATH];
    if (step_fails(name, path_of(fd, path), 1, &count)) {
        return -1;
    }
    if (fails("space", fd)) {
        errno = ENOSPC;
        return -1;
    }
    int flags = fcntl(fd, F_GETFL);
    if (count > 1 && fails("short", fd)) {
        count = flags & O_DIRECT ? count / 2 / BLOCK * BLOCK : count / 2;
    }
    ssize_t written = real(fd, bytes, count, at);
    return after_write(fd, path, written);
}

ssize_t write(int fd, const void *bytes, size_t count) {
    ssize_t (*real)(int, const void *, size_t) = (ssize_t (*)(int, const void *, size_t)) dlsym(RTLD_NEXT, "write");
    char path[MAX_PATH];
    return step_fails("write", path_of(fd, path), 1, &count) ? -1 : after_write(fd, path, real(fd, bytes, count));
}

ssize_t writev(int fd, const struct iovec *parts, int count) {
    ssize_t (*real)(int, const struct iovec *, int) =
        (ssize_t (*)(int, const struct iovec *, int)) dlsym(RTLD_NEXT, "writev");
    char path[MAX_PATH];
    return step_fails("writev", path_of(fd, path), 1, NULL) ? -1 : after_write(fd, path, real(fd, parts, count));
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
