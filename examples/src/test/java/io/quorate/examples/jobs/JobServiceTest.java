package io.quorate.examples.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.quorate.Quorate;
import io.quorate.examples.jobs.JobService.Claim;
import io.quorate.examples.jobs.JobService.Create;
import io.quorate.examples.jobs.JobService.Done;
import io.quorate.examples.jobs.JobService.FreeJob;
import io.quorate.examples.jobs.JobService.Job;
import io.quorate.examples.jobs.JobService.Renew;
import io.quorate.testkit.FreePorts;
import io.quorate.testkit.StateMachineCheck;
import io.quorate.testkit.TestCluster;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class JobServiceTest {
    @Test
    void aJobOfASilentWorkerGoesToAnotherOne() {
        var cluster = TestCluster.of(3, JobService.MACHINE);
        var replica = cluster.replica("n1");
        replica.propose(new Create("paint")).join().orThrow();
        Job first = replica.propose(new Claim(30)).join().orThrow().orElseThrow();
        cluster.advance(Duration.ofSeconds(20));
        assertThat(replica.propose(new Renew(first.token(), 30)).join().orThrow())
                .isPresent();
        cluster.advance(Duration.ofSeconds(20));
        assertThat(replica.propose(new Claim(30)).join().orThrow()).isEmpty();
        cluster.advance(Duration.ofSeconds(20));
        Job second = replica.propose(new Claim(30)).join().orThrow().orElseThrow();
        assertThat(second.token()).isGreaterThan(first.token());
        assertThat(replica.propose(new Renew(first.token(), 30)).join().orThrow())
                .isEmpty();
        assertThat(replica.propose(new Done(first.token())).join().orThrow()).isFalse();
        assertThat(replica.propose(new Done(second.token())).join().orThrow()).isTrue();
    }

    @Test
    void aWatchEndsWithTheRenewedLoan() {
        var cluster = TestCluster.of(3, JobService.MACHINE);
        var replica = cluster.replica("n1");
        long number = replica.propose(new Create("paint")).join().orThrow();
        Job job = replica.propose(new Claim(3)).join().orThrow().orElseThrow();
        var free = replica.watch(new FreeJob());
        cluster.advance(Duration.ofSeconds(2));
        replica.propose(new Renew(job.token(), 3)).join().orThrow();
        cluster.advance(Duration.ofSeconds(2));
        assertThat(free).isNotDone();
        cluster.advance(Duration.ofSeconds(2));
        assertThat(free).isCompletedWithValue(number);
    }

    @Test
    void allReplicasStayEqual() {
        StateMachineCheck.run(
                JobService.MACHINE,
                List.of(new Create("paint"), new Claim(30), new Renew(2, 30), new Create("dig"), new Done(4)));
    }

    private static HttpResponse<String> send(HttpServer server, String path, String body)
            throws IOException, InterruptedException {
        URI uri = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + path);
        HttpRequest request =
                HttpRequest.newBuilder(uri).POST(BodyPublishers.ofString(body)).build();
        return HttpClient.newHttpClient().send(request, BodyHandlers.ofString());
    }

    @Test
    void httpRequestsUseTheReplica(@TempDir Path data) throws IOException, InterruptedException {
        try (var replica = Quorate.start("n1", Map.of("n1", FreePorts.address()), data, JobService.MACHINE)) {
            HttpServer server = JobService.serve(replica, 0);
            String id = send(server, "/create", "paint").body().strip();
            assertThat(send(server, "/claim", "").body()).contains("paint");
            assertThat(send(server, "/done/" + id, "").body()).isEqualTo("false\n");
            assertThat(send(server, "/jobs", "").body()).contains(id, "paint");
            assertThat(send(server, "/renew/x", "").statusCode()).isEqualTo(503);
            server.stop(0);
        }
    }
}
