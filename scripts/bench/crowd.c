/*
 * crowd - one sender and thousands of viewers of a node on this machine.
 *
 * Each viewer is a client of its own to the node: an address of its own out of
 * 127.64.0.0/10, a WebSocket, ICE, DTLS and SRTP keys. What they share is what
 * the node does not see: a few UDP sockets that stand for all those addresses,
 * so that a packet to everybody is read in large portions, one certificate and
 * one cipher. Which packet of the sender has arrived is told by its header;
 * the first one of each stream and those of every K-th viewer are decrypted.
 *
 * One thread. The driver (crowd.mjs) talks to it in lines on stdin, it answers
 * in JSON lines on stdout; see README.md.
 *
 * Build:  cc -O2 -o crowd-engine crowd.c -lssl -lcrypto -lz
 */
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <linux/sock_diag.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <signal.h>
#include <sys/epoll.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <unistd.h>

#include "rtc.h"
#include "srtp.h"
#include "answer.h"

#define PORTS 64            /* UDP sockets: few, yet each buffer takes its part of a packet to everybody */
#define FIRST 0x7f400001u   /* 127.64.0.1, the first client's address */
#define MAXCLIENTS 60000
#define VLEN 64
#define MTU 2048
#define MAGIC 0x5f10adedu
#define TRAILER 12          /* at the end of each payload: magic, kind, number */
#define GAP 100000000ull
#define LATE (3 * NSEC)     /* older packets that are not there are missing */
#define CARE 5              /* seconds between a client's consent checks, and its reports */
#define PATIENCE 30         /* seconds for a set-up */
#define TEXT 32768          /* longer messages are skipped; an offer is shorter */

enum { AUDIO, VIDEO };
enum { FREE, UPGRADING, OFFERED, CHECKING, SHAKING, THERE, LEAVING };
static const char *const STATES[] = {"", "its WebSocket", "an offer", "an answer to ICE", "DTLS", "", ""};
static const char *const KINDS[] = {"stays", "brief", "abrupt", "stuck"};
/* BRIEF leaves as soon as it is there; ABRUPT is gone without a word once it has answered the offer; STUCK never ends its DTLS handshake. */
enum { STAYS, BRIEF, ABRUPT, STUCK, ALL_KINDS };

typedef struct { /* a stream of the sender as one viewer gets it */
  uint32_t ssrc, roc;
  uint16_t seq, shift;  /* last sequence number; what it is more than the sender's count */
  uint64_t seen, at;    /* which of the last 64 came; arrival of the last */
} heard;
typedef struct {
  uint8_t state, kind, decrypts, upgraded, blocked, calm;
  uint8_t port, listed; /* these two outlive a client: its socket, whether it is in `pending` */
  int fd;
  char lufrag[9], lpwd[25], rufrag[40], rpwd[64];
  struct sockaddr_in node;
  uint64_t began, came, next_check, tiebreak; /* when it began to join, or to leave; when it was there */
  SSL *ssl; BIO *rb, *wb;
  srtp_key rtp, rtcp; /* of what comes, of what goes */
  uint32_t index;     /* of its reports */
  heard h[2];
  uint8_t *part; int nparts; uint32_t skip; /* a message that has not come whole; what is left of one that is skipped */
} client;

static struct { /* the sender's two streams */
  uint32_t ssrc, ts; int pt, pps; uint16_t n; uint64_t next, last_key; int want_key; uint64_t sent; uint64_t at[65536];
} trk[2];
static client *cl, *sender;
static srtp_key send_rtp, hear_rtcp;
static int *unused, nunused, *pending, npending, max_clients = 12100;
static int ep, calm; /* sockets that are looked at all the time, and signaling of those who are there, which can wait */
static int udp[PORTS], bytes = 100, decrypt_every = 50, verbose;
static struct sockaddr_in node; static char path[200], host[64], channel[200];
static struct { int left, parallel, setting_up, told; double rate; uint64_t next; } joins[ALL_KINDS];
static int there, leaving;
static int surged; /* the node may pause video from now on, which is then no loss */
static int to_leave; static double leave_rate; static uint64_t next_leave;

static struct { /* since the last phase began */
  uint64_t joined, visited, failed, ended, sent, expected, received, video, twice, late, wrong, renumbered, gaps, longest, pause, notify, text_bytes, senderr;
  hist offer, setup, first, delay, refusal;
} s;
static uint64_t phase_began, dropped_before;
static struct { char text[100]; int n; } why[40];

static void because(const char *text) {
  char clean[100]; int i = 0;
  for (; text[i] && i < 99; i++) clean[i] = text[i] < ' ' || text[i] == '"' || text[i] == '\\' ? ' ' : text[i];
  clean[i] = 0;
  for (i = 0; i < 39 && why[i].n && strcmp(why[i].text, clean); i++) {}
  if (!why[i].n) strcpy(why[i].text, i == 39 ? "others" : clean);
  why[i].n++;
}

/* ---------- UDP ---------- */
static void udp_send(client *c, const void *b, int n) {
  struct iovec v = {(void *)b, n};
  char control[CMSG_SPACE(sizeof(struct in_pktinfo))] = {0};
  struct msghdr m = {.msg_name = &c->node, .msg_namelen = sizeof c->node, .msg_iov = &v, .msg_iovlen = 1, .msg_control = control, .msg_controllen = sizeof control};
  struct cmsghdr *h = CMSG_FIRSTHDR(&m);
  h->cmsg_level = IPPROTO_IP; h->cmsg_type = IP_PKTINFO; h->cmsg_len = CMSG_LEN(sizeof(struct in_pktinfo));
  ((struct in_pktinfo *)CMSG_DATA(h))->ipi_spec_dst.s_addr = htonl(FIRST + (uint32_t)(c - cl));
  if (sendmsg(udp[c->port], &m, MSG_DONTWAIT) < 0) s.senderr++;
}
static void open_ports(void) {
  for (int i = 0; i < PORTS; i++) {
    int v = 1; struct sockaddr_in a = {.sin_family = AF_INET};
    udp[i] = socket(AF_INET, SOCK_DGRAM | SOCK_NONBLOCK, 0);
    if (setsockopt(udp[i], SOL_SOCKET, SO_BINDTODEVICE, "lo", 3)) { perror("SO_BINDTODEVICE lo"); exit(1); } /* for this machine only */
    setsockopt(udp[i], SOL_SOCKET, SO_TIMESTAMPNS, &v, sizeof v);
    setsockopt(udp[i], IPPROTO_IP, IP_PKTINFO, &v, sizeof v);
    v = 16 << 20; if (setsockopt(udp[i], SOL_SOCKET, SO_RCVBUFFORCE, &v, sizeof v)) setsockopt(udp[i], SOL_SOCKET, SO_RCVBUF, &v, sizeof v);
    if (bind(udp[i], (void *)&a, sizeof a)) { perror("bind"); exit(1); }
    struct epoll_event e = {.events = EPOLLIN, .data.u64 = MAXCLIENTS + i}; epoll_ctl(ep, EPOLL_CTL_ADD, udp[i], &e);
  }
}
static uint64_t dropped(void) { /* by our own sockets, because we were slow */
  uint64_t n = 0; uint32_t m[SK_MEMINFO_VARS]; socklen_t l;
  for (int i = 0; i < PORTS; i++) { l = sizeof m; if (!getsockopt(udp[i], SOL_SOCKET, SO_MEMINFO, m, &l)) n += m[SK_MEMINFO_DROPS]; }
  return n;
}

#include "crowd-signaling.h"
#include "crowd-media.h"

/* ---------- clocks ---------- */
static void care(uint64_t now) { /* every 20 ms: set-ups under way, and the part of all others whose turn it is */
  static double turn; static int next; int kept = 0;
  for (int i = 0; i < npending; i++) {
    client *c = &cl[pending[i]];
    if (c->state == FREE || c->state == THERE) { c->listed = 0; continue; }
    if (c->state == LEAVING) { if (now - c->began > PATIENCE * NSEC) { gone(c, "still not closed 30 s after disconnect"); c->listed = 0; continue; } }
    else if (now - c->began > PATIENCE * NSEC && c->kind != STUCK) { char t[80]; snprintf(t, sizeof t, "30 s without %s", STATES[c->state]); gone(c, t); c->listed = 0; continue; }
    if ((c->state == CHECKING || c->state == SHAKING) && now >= c->next_check) { /* a stuck client, too, keeps its path alive */
      uint8_t m[600]; udp_send(c, m, ice_request(m, c->rufrag, c->lufrag, c->tiebreak, 0, c->rpwd)); c->next_check = now + (c->state == CHECKING ? NSEC / 10 : CARE * NSEC);
    }
    if (c->state == SHAKING && c->kind != STUCK && DTLSv1_handle_timeout(c->ssl) > 0) dtls_flush(c);
    pending[kept++] = pending[i];
  }
  npending = kept;
  for (turn += max_clients / 50.0 / CARE; turn >= 1; turn--) {
    client *c = &cl[next]; next = (next + 1) % max_clients;
    if (c->state != THERE) continue;
    if (!c->calm) { c->calm = 1; epoll_ctl(ep, EPOLL_CTL_DEL, c->fd, NULL); struct epoll_event e = {.events = EPOLLIN, .data.u64 = c - cl}; epoll_ctl(calm, EPOLL_CTL_ADD, c->fd, &e); }
    uint8_t m[600]; udp_send(c, m, ice_request(m, c->rufrag, c->lufrag, c->tiebreak, 0, c->rpwd));
    report(c);
  }
}
static void on_calm(void) { /* every 20 ms, a tenth of all at most: several messages are read at once, as none is urgent */
  static struct epoll_event ev[MAXCLIENTS / 10 + 1];
  for (int i = 0, k = epoll_wait(calm, ev, max_clients / 10 + 1, 0); i < k; i++) {
    if (cl[ev[i].data.u64].state) on_tcp(&cl[ev[i].data.u64]);
    if (i % 32 == 31) run_sender(mono());
  }
}
static void come_and_go(uint64_t now) {
  for (int k = 0; k < ALL_KINDS; k++) {
    if (joins[k].next + NSEC < now) joins[k].next = now; /* what was not begun in a second of ours is not made up for */
    for (int i = 0; i < 20 && joins[k].left && joins[k].setting_up < joins[k].parallel && (!joins[k].rate || joins[k].next <= now); i++) {
      joins[k].left--; if (joins[k].rate) joins[k].next += NSEC / joins[k].rate;
      join(k);
    }
    if (!joins[k].left && !joins[k].setting_up && !joins[k].told) { joins[k].told = 1; out("{\"ev\":\"joined\",\"kind\":\"%s\"}", KINDS[k]); }
  }
  static int next; if (next_leave + NSEC < now) next_leave = now;
  for (int i = 0; i < 50 && to_leave && (!leave_rate || next_leave <= now); next = (next + 1) % max_clients) {
    client *c = &cl[next];
    if (there <= (sender != NULL)) { to_leave = 0; break; }
    if (c->state != THERE || c == sender) continue;
    to_leave--; i++; if (leave_rate) next_leave += NSEC / leave_rate; leave(c);
  }
}

/* ---------- the driver ---------- */
static const char *ms(hist *h) {
  static char t[8][120]; static int i; i = (i + 1) % 8;
  snprintf(t[i], sizeof t[i], "{\"n\":%lu,\"p50\":%.2f,\"p99\":%.2f,\"max\":%.2f}", h->n, hq(h, .5) / 1e3, hq(h, .99) / 1e3, h->max / 1e6);
  return t[i];
}
static void phase(const char *name) { /* tells what was since the one before */
  missing();
  uint64_t now = mono(), drops = dropped();
  printf("{\"ev\":\"phase\",\"name\":\"%s\",\"seconds\":%.3f,\"there\":%d,\"joined\":%lu,\"visited\":%lu,\"failed\":%lu,\"ended\":%lu,\"deaf\":%d,\"offer_ms\":%s,\"setup_ms\":%s,\"first_packet_ms\":%s,"
         "\"sent\":%lu,\"expected\":%lu,\"received\":%lu,\"twice\":%lu,\"late\":%lu,\"wrong\":%lu,\"renumbered\":%lu,\"delay_ms\":%s,\"gaps\":%lu,\"longest_gap_ms\":%.1f,"
         "\"tool\":{\"longest_pause_ms\":%.1f,\"dropped\":%lu,\"not_sent\":%lu},\"notify\":%lu,\"signaling_bytes\":%lu,\"refusal_ms\":%s,\"reasons\":{",
         name, (now - phase_began) / 1e9, there - (sender && sender->state == THERE), s.joined, s.visited, s.failed, s.ended, deaf(), ms(&s.offer), ms(&s.setup), ms(&s.first),
         s.sent, s.expected, s.received, s.twice, s.late, s.wrong, s.renumbered, ms(&s.delay), s.gaps, s.longest / 1e6,
         s.pause / 1e6, drops - dropped_before, s.senderr, s.notify, s.text_bytes, ms(&s.refusal));
  for (int i = 0; i < 40 && why[i].n; i++) printf("%s\"%s\":%d", i ? "," : "", why[i].text, why[i].n);
  out("}}");
  memset(&s, 0, sizeof s); memset(why, 0, sizeof why); phase_began = now; dropped_before = drops;
}
static void command(char *l) {
  char *a[8] = {0}; int n = 0;
  for (char *t = strtok(l, " \t\r\n"); t && n < 8; t = strtok(NULL, " \t\r\n")) a[n++] = t;
  if (!n) return;
  if (!strcmp(a[0], "send") && n == 3) { /* audio and video packets a second */
    for (int k = 0; k < 2; k++) { trk[k].pps = atoi(a[1 + k]); trk[k].ssrc = 0x20000000 + rand() % 0x10000000; trk[k].n = rand(); trk[k].ts = rand(); trk[k].want_key = 1; }
    joins[STAYS].told = 1; sender = &cl[unused[nunused - 1]]; sender = join(STAYS);
  } else if (!strcmp(a[0], "surge") && n == 2) { surged = 1; trk[VIDEO].pps = atoi(a[1]);
  } else if (!strcmp(a[0], "join") && n == 5) { /* how many, at the same time, a second (0: any), kind */
    int k = ALL_KINDS - 1; while (k && strcmp(a[4], KINDS[k])) k--;
    joins[k].left += atoi(a[1]); joins[k].parallel = atoi(a[2]); joins[k].rate = atof(a[3]); joins[k].next = mono(); joins[k].told = 0;
  } else if (!strcmp(a[0], "leave") && n == 3) { to_leave += atoi(a[1]); leave_rate = atof(a[2]); next_leave = mono(); }
  else if (!strcmp(a[0], "cut") && n == 2) { /* connections end without a word */
    int left = atoi(a[1]); missing();
    for (client *c = cl + max_clients - 1; c >= cl && left; c--) if (c->state == THERE && c != sender) { gone(c, NULL); left--; }
  } else if (!strcmp(a[0], "phase") && n == 2) phase(a[1]);
  else if (!strcmp(a[0], "stat")) {
    int coming = 0; for (int k = 0; k < ALL_KINDS; k++) coming += joins[k].setting_up;
    out("{\"ev\":\"stat\",\"there\":%d,\"setting_up\":%d,\"leaving\":%d,\"failed\":%lu,\"ended\":%lu,\"expected\":%lu,\"received\":%lu,\"video\":%lu,\"with_video\":%d}",
        there - (sender && sender->state == THERE), coming, leaving, s.failed, s.ended, s.expected, s.received, s.video, with_video());
  } else if (!strcmp(a[0], "quit")) exit(0);
  else out("{\"ev\":\"error\",\"what\":\"bad command %s\"}", a[0]);
}
static void on_stdin(void) {
  static char acc[4096]; static int n;
  int r = read(0, acc + n, sizeof acc - 1 - n);
  if (r == 0) exit(0);
  if (r < 0) return;
  n += r; acc[n] = 0;
  char *b = acc, *e;
  while ((e = memchr(b, '\n', acc + n - b))) { *e = 0; command(b); b = e + 1; }
  n -= b - acc; memmove(acc, b, n);
}

int main(int argc, char **argv) { /* IP PORT PATH CHANNEL MAX BYTES DECRYPT LIFE */
  if (argc < 9) { fprintf(stderr, "crowd-engine is run by crowd\n"); return 2; }
  node.sin_family = AF_INET; node.sin_port = htons(atoi(argv[2]));
  if (inet_pton(AF_INET, argv[1], &node.sin_addr) != 1 || ntohl(node.sin_addr.s_addr) >> 24 != 127) { fprintf(stderr, "%s: not an address of 127.0.0.0/8\n", argv[1]); return 2; }
  snprintf(host, sizeof host, "%s:%s", argv[1], argv[2]); snprintf(path, sizeof path, "%s", argv[3]); snprintf(channel, sizeof channel, "%s", argv[4]);
  max_clients = atoi(argv[5]); bytes = atoi(argv[6]); decrypt_every = atoi(argv[7]); alarm(atoi(argv[8])); /* whatever happens, the load ends */
  verbose = argc > 9 ? atoi(argv[9]) : 0;
  if (max_clients < 1 || max_clients > MAXCLIENTS || bytes > 1200 || decrypt_every < 1) return 2;
  struct rlimit files; getrlimit(RLIMIT_NOFILE, &files); files.rlim_cur = files.rlim_max; setrlimit(RLIMIT_NOFILE, &files);
  if (files.rlim_max < (rlim_t)max_clients + 50) { fprintf(stderr, "%d clients need as many file descriptors, and this process may have %lu (ulimit -n)\n", max_clients, files.rlim_max); return 2; }
  signal(SIGPIPE, SIG_IGN); srand(time(NULL) ^ getpid());
  cl = calloc(max_clients, sizeof *cl); unused = calloc(max_clients, sizeof *unused); pending = calloc(max_clients, sizeof *pending);
  for (int i = max_clients - 1; i >= 0; i--) { unused[nunused++] = i; cl[i].port = i % PORTS; }
  make_ctx("SRTP_AEAD_AES_128_GCM"); SSL_CTX_set_cert_verify_callback(ctx, verify_any, NULL); SSL_CTX_set_session_cache_mode(ctx, SSL_SESS_CACHE_OFF);
  ep = epoll_create1(0); calm = epoll_create1(0); open_ports(); phase_began = mono(); dropped_before = dropped();
  fcntl(0, F_SETFL, O_NONBLOCK);
  static struct epoll_event ev[256]; struct epoll_event e = {.events = EPOLLIN, .data.u64 = ~0ull}; epoll_ctl(ep, EPOLL_CTL_ADD, 0, &e);
  for (uint64_t tick = 0;;) {
    uint64_t now = mono(), next = run_sender(now);
    if (now >= tick) { tick = now + 20000000ull; care(now); on_calm(); }
    come_and_go(now);
    /* Reading is coalesced: we sleep up to a millisecond and are not woken by packets, which the node would pay for. */
    now = mono(); if (next > now + 1000000ull) next = now + 1000000ull;
    if (next > now) { struct timespec z = {0, (long)(next - now)}; clock_nanosleep(CLOCK_MONOTONIC, 0, &z, NULL); }
    for (int k = 256, rounds = 0; k == 256 && rounds < 8; rounds++) {
      k = epoll_wait(ep, ev, 256, 0);
      for (int i = 0; i < k; i++) {
        uint64_t who = ev[i].data.u64;
        if (who == ~0ull) on_stdin(); else if (who >= MAXCLIENTS) on_udp(who - MAXCLIENTS); else if (cl[who].state) on_tcp(&cl[who]);
        if (i % 32 == 31) run_sender(mono());
      }
    }
  }
}
