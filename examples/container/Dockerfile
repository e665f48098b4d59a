# The key-value store, with the commands for operators. From the top of the repository:
#   docker build -f examples/container/Dockerfile -t quorate-kv .
FROM maven:3.9-eclipse-temurin-17 AS build
WORKDIR /src
COPY . .
RUN mvn -B -ntp -Pquick -Dmaven.test.skip -pl examples -am package

FROM eclipse-temurin:17-jre
COPY --from=build /src/examples/target/image /opt/quorate
RUN /opt/quorate/bin/archive-classes
# A new volume of Docker gets the owner of this directory.
RUN install -d -o 1000 -g 1000 /data
ENV PATH=/opt/quorate/bin:$PATH
# A number, because Kubernetes cannot check runAsNonRoot for a name.
USER 1000:1000
EXPOSE 6379 7400 9400
ENTRYPOINT ["/opt/quorate/bin/quorate"]
CMD ["--help"]
