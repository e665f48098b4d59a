// A Vert.x 4 application, on Netty 4.1 and JUnit 5, that adds Quorate.
plugins { java }

// @start region=quorate
repositories {
    mavenLocal { content { includeGroup("io.quorate") } }
    mavenCentral()
}
dependencies {
    implementation(platform("io.quorate:quorate-bom:0.11.0"))
    implementation("io.quorate:quorate-starter")
    testImplementation("io.quorate:quorate-testkit")
}
// @end region=quorate

dependencies {
    // @start region=netty
    implementation(enforcedPlatform("io.netty:netty-bom:4.1.135.Final"))
    // @end region=netty

    implementation(platform("io.vertx:vertx-stack-depchain:4.5.27"))
    implementation("io.vertx:vertx-core")
    testImplementation("org.junit.jupiter:junit-jupiter:5.14.5")
    testRuntimeOnly("org.junit.platform:junit-platform-launcher")
}

layout.buildDirectory = file("target")
sourceSets.test { java.srcDir("../junit/src/test/java").exclude("**/JUnit*Test.java", "**/TestNgTest.java") }

tasks.test {
    useJUnitPlatform()
    // The test's node uses this public value instead of the secret in your home directory.
    environment("QUORATE_SECRET", "AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=")
    testLogging {
        events("passed", "failed")
        setExceptionFormat("full")
    }
}
