package io.quorate.spring;

import io.micrometer.core.instrument.binder.grpc.GrpcServerObservationContext;
import io.micrometer.observation.ObservationPredicate;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;

/** Keeps Quorate's gRPC calls out of traces. They never end, so a span that records each message would grow without bound. */
@AutoConfiguration
@ConditionalOnClass(value = GrpcServerObservationContext.class, name = "io.quorate.transport.grpc.GrpcService")
final class GrpcObservationAutoConfiguration {
    private static final String SERVICE = "quorate.Transport";

    @Bean
    ObservationPredicate quorateGrpcObservationPredicate() {
        return (name, context) ->
                !(context instanceof GrpcServerObservationContext call && SERVICE.equals(call.getServiceName()));
    }
}
