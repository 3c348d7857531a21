package io.otedama.simulation;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.otedama.simulation.oracle.Oracle;
import org.junit.jupiter.api.Test;

class OracleIndependenceTest {
    @Test
    void theOracleSharesNoCodeWithThePool() {
        String oracle = Oracle.class.getPackageName();

        classes()
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(oracle, "java..", "")
                .check(new ClassFileImporter().importPackages(oracle));
    }
}
