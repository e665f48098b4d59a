package io.quorate.applications.grpc;

import io.grpc.netty.NettyServerBuilder;
import io.quorate.api.StateMachine;
import io.quorate.applications.Counter;
import io.quorate.transport.grpc.GrpcService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.grpc.server.GlobalServerInterceptor;
import org.springframework.grpc.server.ServerBuilderCustomizer;

/** A replicated counter with a gRPC interface. Its callers, the other nodes and remote clients all use the same port. */
@SpringBootApplication
public class GrpcApplication {
    static final int THREADS = 8;
    static final int MAX_MESSAGE_BYTES = 128 << 10;

    @Bean
    StateMachine<Counter> machine() {
        return Counter.MACHINE;
    }

    @Bean
    ExecutorService pool() {
        return Executors.newFixedThreadPool(THREADS);
    }

    @Bean
    GrpcService quorateService() {
        return new GrpcService();
    }

    @Bean
    ServerBuilderCustomizer<NettyServerBuilder> threads(ExecutorService pool) {
        return server -> GrpcService.setExecutor(server, pool);
    }

    @Bean
    ServerBuilderCustomizer<NettyServerBuilder> limits() {
        return server -> server.maxInboundMessageSize(MAX_MESSAGE_BYTES);
    }

    @Bean
    @GlobalServerInterceptor
    TokenInterceptor tokens(@Value("${counter.token}") String token) {
        return new TokenInterceptor(token);
    }

    @Bean
    @GlobalServerInterceptor
    GzipInterceptor compression() {
        return new GzipInterceptor();
    }

    public static void main(String[] args) {
        new SpringApplicationBuilder(GrpcApplication.class)
                .properties("spring.config.name=grpc")
                .run(args);
    }
}
