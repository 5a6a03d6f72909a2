/*
 * sfuload --crowd: one sender and thousands of viewers of a node on this machine.
 *
 * Each viewer is a client of its own to the node: an address of its own out of
 * 127.64.0.0/10, a WebSocket, ICE, DTLS and SRTP keys. What they share is what
 * the node does not see: a few UDP sockets that stand for all those addresses,
 * so that a packet to everybody is read in large portions, one certificate and
 * one cipher. Which packet of the sender has arrived is told by its header;
 * the first one of each stream and those of every K-th viewer are decrypted.
 */
#define PORTS 64            /* UDP sockets: few, yet each buffer takes its part of a packet to everybody */
#define FIRST 0x7f400001u   /* 127.64.0.1, the first client's address */
#define MAXCLIENTS 60000
#define GAP 100000000ull
#define LATE (3 * NSEC)     /* older packets that are not there are missing */
#define CARE 5              /* seconds between a client's consent checks, and its reports */
#define PATIENCE 30         /* seconds for a set-up */
#define TEXT 32768          /* longer messages are skipped; an offer is shorter */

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
  pc_t pc; /* first, so that a pointer to it is a pointer to the client */
  uint8_t state, kind, decrypts, upgraded, blocked, calm;
  uint8_t port, listed; /* these two outlive a client: its socket, whether it is in `pending` */
  int fd;               /* its WebSocket */
  uint64_t began, came; /* when it began to join, or to leave; when it was there */
  heard h[2];
  uint8_t *part; int nparts; uint32_t skip; /* a message that has not come whole; what is left of one that is skipped */
} client;

static struct { int pps; track *t; uint64_t at[65536]; } trk[2]; /* the sender's streams; t is NULL for one that it lacks */
static client *cl, *sender;
static int *unused, nunused, *pending, npending, max_clients = 12100;
static int calm; /* an epoll for the signaling of those who are there, which can wait */
static pc_t udp[PORTS];
static int bytes, decrypt_every, trace;
static struct sockaddr_in node; static char path[200], host[64], channel[200];
static struct { int left, parallel, setting_up, told; double rate; uint64_t next; } joins[ALL_KINDS];
static int there, leaving;
static int surged; /* the node may pause video from now on, which is then no loss */
static int to_leave; static double leave_rate; static uint64_t next_leave;

static struct { /* since the last phase began */
  uint64_t joined, visited, failed, ended, expected, received, video, twice, late, wrong, renumbered, gaps, longest, notify, text_bytes;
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

static void open_ports(void) {
  for (int i = 0; i < PORTS; i++) {
    int v = 1; struct sockaddr_in a = {.sin_family = AF_INET};
    udp[i].id = SHARED; udp[i].fd = socket(AF_INET, SOCK_DGRAM | SOCK_NONBLOCK, 0);
    if (setsockopt(udp[i].fd, SOL_SOCKET, SO_BINDTODEVICE, "lo", 3)) { perror("SO_BINDTODEVICE lo"); exit(1); } /* for this machine only */
    setsockopt(udp[i].fd, SOL_SOCKET, SO_TIMESTAMPNS, &v, sizeof v);
    setsockopt(udp[i].fd, IPPROTO_IP, IP_PKTINFO, &v, sizeof v);
    v = 16 << 20; if (setsockopt(udp[i].fd, SOL_SOCKET, SO_RCVBUFFORCE, &v, sizeof v)) setsockopt(udp[i].fd, SOL_SOCKET, SO_RCVBUF, &v, sizeof v);
    if (bind(udp[i].fd, (void *)&a, sizeof a)) { perror("bind"); exit(1); }
    struct epoll_event e = {.events = EPOLLIN, .data.ptr = &udp[i]}; epoll_ctl(ep, EPOLL_CTL_ADD, udp[i].fd, &e);
  }
}
static uint64_t dropped(void) { /* by our own sockets, because we were slow */
  uint64_t n = 0; uint32_t m[SK_MEMINFO_VARS]; socklen_t l;
  for (int i = 0; i < PORTS; i++) { l = sizeof m; if (!getsockopt(udp[i].fd, SOL_SOCKET, SO_MEMINFO, m, &l)) n += m[SK_MEMINFO_DROPS]; }
  return n;
}
