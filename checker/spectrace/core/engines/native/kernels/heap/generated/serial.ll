; made from 9fa031d16175bf20e865cbb3d35fa4e94162f0ba2ba0edf74af94d1c51c467b2
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
define noundef i64 @index_entries(i64 %0, i64 %1) nounwind {
  %3 = add i64 %0, 64
  %4 = inttoptr i64 %3 to ptr
  %5 = load i64, ptr %4, align 8
  %6 = icmp slt i64 %5, %1
  br i1 %6, label %7, label %167
7:
  %8 = add i64 %0, 56
  %9 = inttoptr i64 %8 to ptr
  %10 = load i64, ptr %9, align 8
  %11 = add i64 %0, 48
  %12 = inttoptr i64 %11 to ptr
  %13 = load i64, ptr %12, align 8
  %14 = icmp slt i64 %10, %13
  br i1 %14, label %15, label %167
15:
  %16 = inttoptr i64 %0 to ptr
  %17 = add i64 %0, 16
  %18 = inttoptr i64 %17 to ptr
  %19 = add i64 %0, 8
  %20 = inttoptr i64 %19 to ptr
  br label %21
21:
  %22 = phi i64 [ %13, %15 ], [ %148, %147 ]
  %23 = phi i64 [ %5, %15 ], [ %165, %147 ]
  %24 = load i64, ptr %16, align 8
  %25 = add nsw i64 %24, %23
  %26 = add nsw i64 %25, 1
  %27 = inttoptr i64 %25 to ptr
  %28 = load i8, ptr %27, align 1
  %29 = zext i8 %28 to i64
  %30 = xor i64 %29, -7046029254386353131
  %31 = zext i64 %30 to i128
  %32 = mul nuw i128 %31, 15485907386658061715
  %33 = lshr i128 %32, 64
  %34 = xor i128 %33, %32
  %35 = trunc i128 %34 to i64
  %36 = and i64 %29, 248
  %37 = add nsw i64 %36, %26
  %38 = icmp eq i64 %36, 0
  %39 = lshr i64 %29, 3
  %40 = select i1 %38, i64 0, i64 %39
  %41 = icmp eq i64 %40, 0
  br i1 %41, label %42, label %80
42:
  %43 = phi i64 [ %35, %21 ], [ %93, %80 ]
  %44 = inttoptr i64 %37 to ptr
  %45 = load i64, ptr %44, align 1
  %46 = shl nuw nsw i64 %29, 3
  %47 = and i64 %46, 56
  %48 = shl nsw i64 -1, %47
  %49 = xor i64 %48, -1
  %50 = and i64 %45, %49
  %51 = xor i64 %50, %43
  %52 = zext i64 %51 to i128
  %53 = mul nuw i128 %52, 15485907386658061715
  %54 = lshr i128 %53, 64
  %55 = and i128 %53, 18446744073709551615
  %56 = xor i128 %54, %55
  %57 = mul nuw i128 %56, 15485907386658061715
  %58 = lshr i128 %57, 64
  %59 = xor i128 %58, %57
  %60 = trunc i128 %59 to i64
  %61 = lshr i64 %60, 2
  %62 = load i64, ptr %18, align 8
  %63 = shl nsw i64 %22, 1
  %64 = add i64 %63, 4611686018427387903
  %65 = and i64 %61, %64
  %66 = shl nsw i64 %65, 3
  %67 = add nsw i64 %66, %62
  %68 = inttoptr i64 %67 to ptr
  %69 = load atomic i64, ptr %68 acquire, align 8
  %70 = load i64, ptr %20, align 8
  %71 = icmp eq i64 %69, 0
  br i1 %71, label %150, label %72
72:
  %73 = load i64, ptr %16, align 8
  %74 = shl i64 %69, 2
  %75 = add i64 %70, %74
  %76 = inttoptr i64 %75 to ptr
  %77 = load i32, ptr %76, align 4
  %78 = zext i32 %77 to i64
  %79 = add nsw i64 %73, %78
  br label %95
80:
  %81 = phi i64 [ %93, %80 ], [ %35, %21 ]
  %82 = phi i64 [ %84, %80 ], [ %39, %21 ]
  %83 = phi i64 [ %85, %80 ], [ %26, %21 ]
  %84 = add nsw i64 %82, -1
  %85 = add i64 %83, 8
  %86 = inttoptr i64 %83 to ptr
  %87 = load i64, ptr %86, align 1
  %88 = xor i64 %87, %81
  %89 = zext i64 %88 to i128
  %90 = mul nuw i128 %89, 15485907386658061715
  %91 = lshr i128 %90, 64
  %92 = xor i128 %91, %90
  %93 = trunc i128 %92 to i64
  %94 = icmp samesign ugt i64 %82, 1
  br i1 %94, label %80, label %42
95:
  %96 = phi i64 [ %145, %127 ], [ %79, %72 ]
  %97 = phi i64 [ %139, %127 ], [ %70, %72 ]
  %98 = phi ptr [ %136, %127 ], [ %68, %72 ]
  %99 = phi i64 [ %128, %127 ], [ %61, %72 ]
  %100 = inttoptr i64 %96 to ptr
  %101 = load i8, ptr %100, align 1
  %102 = icmp eq i8 %101, %28
  br i1 %102, label %103, label %127
103:
  %104 = add nsw i64 %96, 1
  br label %105
105:
  %106 = phi i64 [ 0, %103 ], [ %119, %117 ]
  %107 = phi i64 [ %40, %103 ], [ %118, %117 ]
  %108 = icmp sgt i64 %107, 0
  br i1 %108, label %117, label %109
109:
  %110 = add nsw i64 %104, %36
  %111 = inttoptr i64 %110 to ptr
  %112 = load i64, ptr %111, align 1
  %113 = load i64, ptr %44, align 1
  %114 = xor i64 %113, %112
  %115 = and i64 %114, %49
  %116 = icmp eq i64 %115, 0
  br i1 %116, label %150, label %127
117:
  %118 = add nsw i64 %107, -1
  %119 = add nuw nsw i64 %106, 8
  %120 = add nsw i64 %106, %104
  %121 = inttoptr i64 %120 to ptr
  %122 = load i64, ptr %121, align 1
  %123 = add nsw i64 %106, %26
  %124 = inttoptr i64 %123 to ptr
  %125 = load i64, ptr %124, align 1
  %126 = icmp eq i64 %122, %125
  br i1 %126, label %105, label %127
127:
  %128 = add nuw nsw i64 %99, 1
  %129 = load i64, ptr %18, align 8
  %130 = load i64, ptr %12, align 8
  %131 = shl nsw i64 %130, 1
  %132 = add i64 %131, 9223372036854775807
  %133 = and i64 %132, %128
  %134 = shl nsw i64 %133, 3
  %135 = add nsw i64 %134, %129
  %136 = inttoptr i64 %135 to ptr
  %137 = load atomic i64, ptr %136 acquire, align 8
  %138 = load i64, ptr %16, align 8
  %139 = load i64, ptr %20, align 8
  %140 = shl i64 %137, 2
  %141 = add i64 %139, %140
  %142 = inttoptr i64 %141 to ptr
  %143 = load i32, ptr %142, align 4
  %144 = zext i32 %143 to i64
  %145 = add nsw i64 %138, %144
  %146 = icmp eq i64 %137, 0
  br i1 %146, label %150, label %95
147:
  %148 = load i64, ptr %12, align 8
  %149 = icmp slt i64 %164, %148
  br i1 %149, label %21, label %167
150:
  %151 = phi ptr [ %68, %42 ], [ %136, %127 ], [ %98, %109 ]
  %152 = phi i64 [ %70, %42 ], [ %139, %127 ], [ %97, %109 ]
  %153 = load i8, ptr %27, align 1
  %154 = zext i8 %153 to i64
  %155 = load i64, ptr %9, align 8
  %156 = load i64, ptr %4, align 8
  %157 = trunc i64 %156 to i32
  %158 = shl i64 %155, 2
  %159 = add i64 %158, %152
  %160 = inttoptr i64 %159 to ptr
  store i32 %157, ptr %160, align 4
  store atomic i64 %155, ptr %151 release, align 8
  %161 = load i64, ptr %4, align 8
  %162 = add nuw nsw i64 %154, 1
  %163 = add i64 %162, %161
  store atomic i64 %163, ptr %4 release, align 8
  %164 = add nsw i64 %155, 1
  store atomic i64 %164, ptr %9 release, align 8
  %165 = load i64, ptr %4, align 8
  %166 = icmp slt i64 %165, %1
  br i1 %166, label %147, label %167
167:
  ret i64 0
}
declare ptr @llvm.frameaddress.p0(i32 immarg)
define internal fastcc void @0(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5, i64 %6) nounwind {
  %8 = alloca i64, align 8
  store i64 0, ptr %8, align 8
  %9 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %10 = ptrtoint ptr %9 to i64
  %11 = add i64 %1, 128
  %12 = inttoptr i64 %11 to ptr
  %13 = load i64, ptr %12, align 8
  %14 = icmp sgt i64 %13, %10
  br i1 %14, label %15, label %17
15:
  %16 = phi i64 [ %6, %7 ], [ %5, %17 ], [ %464, %463 ], [ %461, %460 ]
  store i64 %16, ptr %0, align 8
  ret void
17:
  %18 = icmp slt i64 %4, 1
  br i1 %18, label %15, label %19
19:
  %20 = add i64 %2, 32
  %21 = inttoptr i64 %20 to ptr
  %22 = add i64 %2, 48
  %23 = inttoptr i64 %22 to ptr
  %24 = add i64 %1, 32
  %25 = inttoptr i64 %24 to ptr
  %26 = add i64 %2, 40
  %27 = inttoptr i64 %26 to ptr
  %28 = add i64 %2, 56
  %29 = inttoptr i64 %28 to ptr
  %30 = add i64 %2, 64
  %31 = inttoptr i64 %30 to ptr
  %32 = add i64 %2, 16
  %33 = inttoptr i64 %32 to ptr
  %34 = inttoptr i64 %2 to ptr
  %35 = add i64 %2, 8
  %36 = inttoptr i64 %35 to ptr
  br label %463
37:
  %38 = shl i64 %465, 2
  %39 = add i64 %38, %3
  %40 = inttoptr i64 %39 to ptr
  %41 = load i32, ptr %40, align 4
  %42 = zext i32 %41 to i64
  %43 = and i64 %42, 3
  %44 = icmp ne i64 %43, 0
  %45 = icmp eq i32 %41, 0
  %46 = or i1 %45, %44
  br i1 %46, label %47, label %58
47:
  %48 = icmp ugt i32 %41, 127
  br i1 %48, label %49, label %454
49:
  %50 = phi i64 [ %56, %49 ], [ %42, %47 ]
  %51 = phi i64 [ %55, %49 ], [ %464, %47 ]
  %52 = trunc i64 %50 to i8
  %53 = or i8 %52, -128
  %54 = inttoptr i64 %51 to ptr
  store i8 %53, ptr %54, align 1
  %55 = add nsw i64 %51, 1
  %56 = lshr i64 %50, 7
  %57 = icmp samesign ugt i64 %50, 16383
  br i1 %57, label %49, label %454
58:
  %59 = lshr i64 %42, 3
  %60 = load i64, ptr %21, align 8
  %61 = load i64, ptr %23, align 8
  %62 = add i64 %61, 536870911
  %63 = and i64 %62, %59
  %64 = shl nuw nsw i64 %63, 3
  %65 = add nsw i64 %64, %60
  %66 = inttoptr i64 %65 to ptr
  %67 = load atomic i64, ptr %66 acquire, align 8
  %68 = trunc i64 %67 to i32
  %69 = icmp eq i32 %41, %68
  br i1 %69, label %468, label %70
70:
  %71 = load i64, ptr %25, align 8
  %72 = shl nuw nsw i64 %42, 1
  %73 = add nsw i64 %71, %72
  %74 = inttoptr i64 %73 to ptr
  %75 = load i32, ptr %74, align 4
  %76 = lshr i32 %75, 1
  %77 = zext nneg i32 %76 to i64
  %78 = and i32 %41, 4
  %79 = icmp eq i32 %78, 0
  %80 = lshr exact i32 %78, 2
  %81 = zext nneg i32 %80 to i64
  %82 = shl nuw nsw i64 %77, 4
  %83 = shl nuw nsw i64 %81, 3
  %84 = or disjoint i64 %82, %83
  %85 = or disjoint i64 %84, 4
  %86 = icmp ugt i32 %75, 15
  br i1 %86, label %480, label %489
87:
  %88 = sub nsw i64 %501, %464
  %89 = icmp slt i64 %88, 256
  br i1 %89, label %90, label %460
90:
  %91 = load i64, ptr %25, align 8
  %92 = add nsw i64 %91, %72
  %93 = inttoptr i64 %92 to ptr
  %94 = load i32, ptr %93, align 4
  %95 = lshr i32 %94, 1
  %96 = zext nneg i32 %95 to i64
  br i1 %79, label %108, label %97
97:
  %98 = add i64 %92, 4
  %99 = inttoptr i64 %98 to ptr
  %100 = load i32, ptr %99, align 4
  %101 = zext i32 %100 to i64
  %102 = shl nuw nsw i64 %101, 1
  %103 = add i64 %91, 4
  %104 = add i64 %103, %102
  %105 = inttoptr i64 %104 to ptr
  %106 = load i32, ptr %105, align 4
  %107 = zext i32 %106 to i64
  br label %108
108:
  %109 = phi i64 [ %107, %97 ], [ -1, %90 ]
  %110 = icmp eq i32 %95, 0
  br i1 %110, label %126, label %111
111:
  %112 = add nsw i64 %92, 8
  %113 = inttoptr i64 %112 to ptr
  %114 = load i32, ptr %113, align 4
  %115 = zext i32 %114 to i64
  %116 = and i64 %115, 1
  %117 = icmp ne i64 %116, 0
  %118 = and i64 %115, 255
  %119 = icmp eq i64 %118, 10
  %120 = or i1 %117, %119
  %121 = and i64 %115, 2
  %122 = icmp eq i64 %121, 0
  %123 = select i1 %122, i64 4, i64 255
  %124 = and i64 %123, %115
  %125 = select i1 %120, i64 1, i64 %124
  br label %126
126:
  %127 = phi i64 [ %125, %111 ], [ -1, %108 ]
  %128 = icmp eq i64 %109, 6
  %129 = select i1 %128, i64 %96, i64 %127
  %130 = xor i64 %109, -7046029254386353131
  %131 = zext i64 %130 to i128
  %132 = xor i64 %129, -2960836687051489901
  %133 = zext i64 %132 to i128
  %134 = mul nuw i128 %133, %131
  %135 = lshr i128 %134, 64
  %136 = xor i128 %135, %134
  %137 = trunc i128 %136 to i64
  %138 = load i64, ptr %23, align 8
  %139 = load i64, ptr %27, align 8
  %140 = shl i64 %137, 3
  %141 = and i64 %140, 32760
  %142 = add i64 %141, %139
  %143 = inttoptr i64 %142 to ptr
  %144 = load atomic i64, ptr %143 acquire, align 8
  %145 = shl nsw i64 %144, 4
  %146 = icmp slt i64 %145, %138
  br i1 %146, label %147, label %155
147:
  %148 = load atomic i64, ptr %29 acquire, align 8
  %149 = icmp slt i64 %148, %138
  br i1 %149, label %150, label %155
150:
  %151 = load atomic i64, ptr %31 acquire, align 8
  %152 = add nsw i64 %151, %88
  %153 = mul nsw i64 %138, 24
  %154 = icmp sge i64 %152, %153
  br label %155
155:
  %156 = phi i1 [ %154, %150 ], [ true, %147 ], [ true, %126 ]
  %157 = xor i64 %88, -7046029254386353131
  %158 = zext i64 %157 to i128
  %159 = mul nuw i128 %158, 15485907386658061715
  %160 = lshr i128 %159, 64
  %161 = xor i128 %160, %159
  %162 = trunc i128 %161 to i64
  %163 = and i64 %88, -8
  %164 = add nsw i64 %163, %464
  %165 = tail call i64 @llvm.smax.i64(i64 %88, i64 7)
  %166 = lshr i64 %165, 3
  %167 = icmp eq i64 %166, 0
  br i1 %167, label %326, label %365
168:
  %169 = load i64, ptr %25, align 8
  %170 = add i64 %169, 96
  %171 = inttoptr i64 %170 to ptr
  %172 = load i64, ptr %171, align 8
  %173 = add nsw i64 %172, 8
  %174 = add i64 %169, 104
  %175 = inttoptr i64 %174 to ptr
  %176 = load i64, ptr %175, align 8
  %177 = inttoptr i64 %176 to ptr
  %178 = tail call i64 %177(i64 %173)
  br i1 %167, label %179, label %213
179:
  %180 = phi i64 [ %162, %168 ], [ %226, %213 ]
  %181 = load i64, ptr %328, align 1
  %182 = and i64 %181, %333
  %183 = xor i64 %182, %180
  %184 = zext i64 %183 to i128
  %185 = mul nuw i128 %184, 15485907386658061715
  %186 = lshr i128 %185, 64
  %187 = and i128 %185, 18446744073709551615
  %188 = xor i128 %186, %187
  %189 = mul nuw i128 %188, 15485907386658061715
  %190 = lshr i128 %189, 64
  %191 = xor i128 %190, %189
  %192 = trunc i128 %191 to i64
  %193 = lshr i64 %192, 2
  %194 = load i64, ptr %33, align 8
  %195 = load i64, ptr %23, align 8
  %196 = shl nsw i64 %195, 1
  %197 = add i64 %196, 4611686018427387903
  %198 = and i64 %193, %197
  %199 = shl nsw i64 %198, 3
  %200 = add nsw i64 %199, %194
  %201 = inttoptr i64 %200 to ptr
  %202 = load atomic i64, ptr %201 acquire, align 8
  %203 = icmp eq i64 %202, 0
  br i1 %203, label %280, label %204
204:
  %205 = load i64, ptr %34, align 8
  %206 = load i64, ptr %36, align 8
  %207 = shl i64 %202, 2
  %208 = add i64 %206, %207
  %209 = inttoptr i64 %208 to ptr
  %210 = load i32, ptr %209, align 4
  %211 = zext i32 %210 to i64
  %212 = add nsw i64 %205, %211
  br label %228
213:
  %214 = phi i64 [ %226, %213 ], [ %162, %168 ]
  %215 = phi i64 [ %217, %213 ], [ %166, %168 ]
  %216 = phi i64 [ %218, %213 ], [ %464, %168 ]
  %217 = add nsw i64 %215, -1
  %218 = add i64 %216, 8
  %219 = inttoptr i64 %216 to ptr
  %220 = load i64, ptr %219, align 1
  %221 = xor i64 %220, %214
  %222 = zext i64 %221 to i128
  %223 = mul nuw i128 %222, 15485907386658061715
  %224 = lshr i128 %223, 64
  %225 = xor i128 %224, %223
  %226 = trunc i128 %225 to i64
  %227 = icmp sgt i64 %215, 1
  br i1 %227, label %213, label %179
228:
  %229 = phi i64 [ %278, %260 ], [ %212, %204 ]
  %230 = phi i64 [ %270, %260 ], [ %202, %204 ]
  %231 = phi i64 [ %261, %260 ], [ %193, %204 ]
  %232 = inttoptr i64 %229 to ptr
  %233 = load i8, ptr %232, align 1
  %234 = zext i8 %233 to i64
  %235 = icmp eq i64 %88, %234
  br i1 %235, label %236, label %260
236:
  %237 = add nsw i64 %229, 1
  br label %238
238:
  %239 = phi i64 [ 0, %236 ], [ %252, %250 ]
  %240 = phi i64 [ %166, %236 ], [ %251, %250 ]
  %241 = icmp sgt i64 %240, 0
  br i1 %241, label %250, label %242
242:
  %243 = add nsw i64 %237, %163
  %244 = inttoptr i64 %243 to ptr
  %245 = load i64, ptr %244, align 1
  %246 = load i64, ptr %328, align 1
  %247 = xor i64 %246, %245
  %248 = and i64 %247, %333
  %249 = icmp eq i64 %248, 0
  br i1 %249, label %319, label %260
250:
  %251 = add nsw i64 %240, -1
  %252 = add nuw nsw i64 %239, 8
  %253 = add nsw i64 %239, %237
  %254 = inttoptr i64 %253 to ptr
  %255 = load i64, ptr %254, align 1
  %256 = add nsw i64 %239, %464
  %257 = inttoptr i64 %256 to ptr
  %258 = load i64, ptr %257, align 1
  %259 = icmp eq i64 %255, %258
  br i1 %259, label %238, label %260
260:
  %261 = add nuw nsw i64 %231, 1
  %262 = load i64, ptr %33, align 8
  %263 = load i64, ptr %23, align 8
  %264 = shl nsw i64 %263, 1
  %265 = add i64 %264, 9223372036854775807
  %266 = and i64 %265, %261
  %267 = shl nsw i64 %266, 3
  %268 = add nsw i64 %267, %262
  %269 = inttoptr i64 %268 to ptr
  %270 = load atomic i64, ptr %269 acquire, align 8
  %271 = load i64, ptr %34, align 8
  %272 = load i64, ptr %36, align 8
  %273 = shl i64 %270, 2
  %274 = add i64 %272, %273
  %275 = inttoptr i64 %274 to ptr
  %276 = load i32, ptr %275, align 4
  %277 = zext i32 %276 to i64
  %278 = add nsw i64 %271, %277
  %279 = icmp eq i64 %270, 0
  br i1 %279, label %280, label %228
280:
  %281 = phi ptr [ %201, %179 ], [ %269, %260 ]
  %282 = load i64, ptr %23, align 8
  %283 = load i64, ptr %27, align 8
  %284 = add i64 %283, %141
  %285 = inttoptr i64 %284 to ptr
  %286 = load atomic i64, ptr %285 acquire, align 8
  %287 = shl nsw i64 %286, 4
  %288 = icmp slt i64 %287, %282
  br i1 %288, label %289, label %319
289:
  %290 = load atomic i64, ptr %29 acquire, align 8
  %291 = icmp slt i64 %290, %282
  br i1 %291, label %292, label %319
292:
  %293 = load atomic i64, ptr %31 acquire, align 8
  %294 = add nsw i64 %293, %88
  %295 = mul nsw i64 %282, 24
  %296 = icmp slt i64 %294, %295
  br i1 %296, label %297, label %319
297:
  %298 = load i64, ptr %34, align 8
  %299 = add nsw i64 %298, %293
  %300 = trunc i64 %88 to i8
  %301 = inttoptr i64 %299 to ptr
  store i8 %300, ptr %301, align 1
  %302 = add nsw i64 %299, 1
  %303 = add nuw nsw i64 %88, 7
  %304 = lshr i64 %303, 3
  %305 = icmp slt i64 %88, 1
  %306 = icmp eq i64 %304, 0
  %307 = select i1 %305, i1 true, i1 %306
  br i1 %307, label %433, label %308
308:
  %309 = phi i64 [ %311, %308 ], [ %304, %297 ]
  %310 = phi i64 [ %312, %308 ], [ 0, %297 ]
  %311 = add nsw i64 %309, -1
  %312 = add nuw i64 %310, 8
  %313 = add nsw i64 %302, %310
  %314 = add nsw i64 %310, %464
  %315 = inttoptr i64 %314 to ptr
  %316 = load i64, ptr %315, align 1
  %317 = inttoptr i64 %313 to ptr
  store i64 %316, ptr %317, align 1
  %318 = icmp samesign ugt i64 %309, 1
  br i1 %318, label %308, label %433
319:
  %320 = phi i64 [ %434, %433 ], [ 0, %292 ], [ 0, %289 ], [ 0, %280 ], [ %230, %242 ]
  %321 = add i64 %169, 112
  %322 = inttoptr i64 %321 to ptr
  %323 = load i64, ptr %322, align 8
  %324 = inttoptr i64 %323 to ptr
  %325 = tail call i64 %324(i64 %173)
  br label %450
326:
  %327 = phi i64 [ %162, %155 ], [ %378, %365 ]
  %328 = inttoptr i64 %164 to ptr
  %329 = load i64, ptr %328, align 1
  %330 = shl i64 %88, 3
  %331 = and i64 %330, 56
  %332 = shl nsw i64 -1, %331
  %333 = xor i64 %332, -1
  %334 = and i64 %329, %333
  %335 = xor i64 %334, %327
  %336 = zext i64 %335 to i128
  %337 = mul nuw i128 %336, 15485907386658061715
  %338 = lshr i128 %337, 64
  %339 = and i128 %337, 18446744073709551615
  %340 = xor i128 %338, %339
  %341 = mul nuw i128 %340, 15485907386658061715
  %342 = lshr i128 %341, 64
  %343 = xor i128 %342, %341
  %344 = trunc i128 %343 to i64
  %345 = lshr i64 %344, 2
  %346 = load i64, ptr %33, align 8
  %347 = load i64, ptr %23, align 8
  %348 = shl nsw i64 %347, 1
  %349 = add i64 %348, 4611686018427387903
  %350 = and i64 %345, %349
  %351 = shl nsw i64 %350, 3
  %352 = add nsw i64 %351, %346
  %353 = inttoptr i64 %352 to ptr
  %354 = load atomic i64, ptr %353 acquire, align 8
  %355 = icmp eq i64 %354, 0
  br i1 %355, label %432, label %356
356:
  %357 = load i64, ptr %34, align 8
  %358 = load i64, ptr %36, align 8
  %359 = shl i64 %354, 2
  %360 = add i64 %358, %359
  %361 = inttoptr i64 %360 to ptr
  %362 = load i32, ptr %361, align 4
  %363 = zext i32 %362 to i64
  %364 = add nsw i64 %357, %363
  br label %380
365:
  %366 = phi i64 [ %378, %365 ], [ %162, %155 ]
  %367 = phi i64 [ %369, %365 ], [ %166, %155 ]
  %368 = phi i64 [ %370, %365 ], [ %464, %155 ]
  %369 = add nsw i64 %367, -1
  %370 = add i64 %368, 8
  %371 = inttoptr i64 %368 to ptr
  %372 = load i64, ptr %371, align 1
  %373 = xor i64 %372, %366
  %374 = zext i64 %373 to i128
  %375 = mul nuw i128 %374, 15485907386658061715
  %376 = lshr i128 %375, 64
  %377 = xor i128 %376, %375
  %378 = trunc i128 %377 to i64
  %379 = icmp samesign ugt i64 %367, 1
  br i1 %379, label %365, label %326
380:
  %381 = phi i64 [ %430, %412 ], [ %364, %356 ]
  %382 = phi i64 [ %422, %412 ], [ %354, %356 ]
  %383 = phi i64 [ %413, %412 ], [ %345, %356 ]
  %384 = inttoptr i64 %381 to ptr
  %385 = load i8, ptr %384, align 1
  %386 = zext i8 %385 to i64
  %387 = icmp eq i64 %88, %386
  br i1 %387, label %388, label %412
388:
  %389 = add nsw i64 %381, 1
  br label %390
390:
  %391 = phi i64 [ 0, %388 ], [ %404, %402 ]
  %392 = phi i64 [ %166, %388 ], [ %403, %402 ]
  %393 = icmp sgt i64 %392, 0
  br i1 %393, label %402, label %394
394:
  %395 = add nsw i64 %389, %163
  %396 = inttoptr i64 %395 to ptr
  %397 = load i64, ptr %396, align 1
  %398 = load i64, ptr %328, align 1
  %399 = xor i64 %398, %397
  %400 = and i64 %399, %333
  %401 = icmp eq i64 %400, 0
  br i1 %401, label %450, label %412
402:
  %403 = add nsw i64 %392, -1
  %404 = add nuw nsw i64 %391, 8
  %405 = add nsw i64 %391, %389
  %406 = inttoptr i64 %405 to ptr
  %407 = load i64, ptr %406, align 1
  %408 = add nsw i64 %391, %464
  %409 = inttoptr i64 %408 to ptr
  %410 = load i64, ptr %409, align 1
  %411 = icmp eq i64 %407, %410
  br i1 %411, label %390, label %412
412:
  %413 = add nuw nsw i64 %383, 1
  %414 = load i64, ptr %33, align 8
  %415 = load i64, ptr %23, align 8
  %416 = shl nsw i64 %415, 1
  %417 = add i64 %416, 9223372036854775807
  %418 = and i64 %417, %413
  %419 = shl nsw i64 %418, 3
  %420 = add nsw i64 %419, %414
  %421 = inttoptr i64 %420 to ptr
  %422 = load atomic i64, ptr %421 acquire, align 8
  %423 = load i64, ptr %34, align 8
  %424 = load i64, ptr %36, align 8
  %425 = shl i64 %422, 2
  %426 = add i64 %424, %425
  %427 = inttoptr i64 %426 to ptr
  %428 = load i32, ptr %427, align 4
  %429 = zext i32 %428 to i64
  %430 = add nsw i64 %423, %429
  %431 = icmp eq i64 %422, 0
  br i1 %431, label %432, label %380
432:
  br i1 %156, label %460, label %168
433:
  %434 = load i64, ptr %29, align 8
  %435 = load i64, ptr %36, align 8
  %436 = load i64, ptr %31, align 8
  %437 = trunc i64 %436 to i32
  %438 = shl i64 %434, 2
  %439 = add i64 %435, %438
  %440 = inttoptr i64 %439 to ptr
  store i32 %437, ptr %440, align 4
  store atomic i64 %434, ptr %281 release, align 8
  %441 = load i64, ptr %31, align 8
  %442 = add nsw i64 %88, 1
  %443 = add i64 %442, %441
  store atomic i64 %443, ptr %31 release, align 8
  %444 = add nsw i64 %434, 1
  store atomic i64 %444, ptr %29 release, align 8
  %445 = load i64, ptr %27, align 8
  %446 = add i64 %445, %141
  %447 = inttoptr i64 %446 to ptr
  %448 = load i64, ptr %447, align 8
  %449 = add nsw i64 %448, 1
  store atomic i64 %449, ptr %447 release, align 8
  br label %319
450:
  %451 = phi i64 [ %320, %319 ], [ %382, %394 ]
  %452 = shl i64 %451, 3
  %453 = icmp eq i64 %452, 0
  br i1 %453, label %460, label %503
454:
  %455 = phi i64 [ %478, %471 ], [ %56, %49 ], [ %469, %468 ], [ %452, %503 ], [ %42, %47 ], [ %521, %514 ]
  %456 = phi i64 [ %477, %471 ], [ %55, %49 ], [ %464, %468 ], [ %464, %503 ], [ %464, %47 ], [ %520, %514 ]
  %457 = trunc i64 %455 to i8
  %458 = inttoptr i64 %456 to ptr
  store i8 %457, ptr %458, align 1
  %459 = add nsw i64 %456, 1
  br label %460
460:
  %461 = phi i64 [ %501, %87 ], [ %501, %489 ], [ %501, %432 ], [ %501, %450 ], [ %459, %454 ]
  %462 = icmp eq i64 %466, %4
  br i1 %462, label %15, label %463
463:
  %464 = phi i64 [ %5, %19 ], [ %461, %460 ]
  %465 = phi i64 [ 0, %19 ], [ %466, %460 ]
  %466 = add nuw nsw i64 %465, 1
  %467 = icmp slt i64 %464, %6
  br i1 %467, label %37, label %15
468:
  %469 = lshr i64 %67, 32
  %470 = icmp ugt i64 %67, 549755813887
  br i1 %470, label %471, label %454
471:
  %472 = phi i64 [ %478, %471 ], [ %469, %468 ]
  %473 = phi i64 [ %477, %471 ], [ %464, %468 ]
  %474 = trunc i64 %472 to i8
  %475 = or i8 %474, -128
  %476 = inttoptr i64 %473 to ptr
  store i8 %475, ptr %476, align 1
  %477 = add nsw i64 %473, 1
  %478 = lshr i64 %472, 7
  %479 = icmp samesign ugt i64 %472, 16383
  br i1 %479, label %471, label %454
480:
  %481 = phi i64 [ %487, %480 ], [ %85, %70 ]
  %482 = phi i64 [ %486, %480 ], [ %464, %70 ]
  %483 = trunc i64 %481 to i8
  %484 = or i8 %483, -128
  %485 = inttoptr i64 %482 to ptr
  store i8 %484, ptr %485, align 1
  %486 = add nsw i64 %482, 1
  %487 = lshr i64 %481, 7
  %488 = icmp samesign ugt i64 %481, 16383
  br i1 %488, label %480, label %489
489:
  %490 = phi i64 [ %85, %70 ], [ %487, %480 ]
  %491 = phi i64 [ %464, %70 ], [ %486, %480 ]
  %492 = trunc nuw nsw i64 %490 to i8
  %493 = inttoptr i64 %491 to ptr
  store i8 %492, ptr %493, align 1
  %494 = add nsw i64 %491, 1
  %495 = load i64, ptr %25, align 8
  %496 = add nuw nsw i64 %72, 8
  %497 = shl nuw nsw i64 %81, 2
  %498 = sub nuw nsw i64 %496, %497
  %499 = add i64 %498, %495
  %500 = add nuw nsw i64 %77, %81
  store i64 0, ptr %8, align 8
  call fastcc void @0(ptr %8, i64 %1, i64 %2, i64 %499, i64 %500, i64 %494, i64 %6)
  %501 = load i64, ptr %8, align 8
  %502 = icmp slt i64 %501, %6
  br i1 %502, label %87, label %460
503:
  %504 = load i64, ptr %21, align 8
  %505 = load i64, ptr %23, align 8
  %506 = add i64 %505, 536870911
  %507 = and i64 %506, %59
  %508 = shl nuw nsw i64 %507, 3
  %509 = add nsw i64 %508, %504
  %510 = shl i64 %451, 35
  %511 = or disjoint i64 %510, %42
  %512 = inttoptr i64 %509 to ptr
  store atomic i64 %511, ptr %512 release, align 8
  %513 = icmp sgt i64 %452, 127
  br i1 %513, label %514, label %454
514:
  %515 = phi i64 [ %521, %514 ], [ %452, %503 ]
  %516 = phi i64 [ %520, %514 ], [ %464, %503 ]
  %517 = trunc i64 %515 to i8
  %518 = or i8 %517, -128
  %519 = inttoptr i64 %516 to ptr
  store i8 %518, ptr %519, align 1
  %520 = add nsw i64 %516, 1
  %521 = lshr i64 %515, 7
  %522 = icmp samesign ugt i64 %515, 16383
  br i1 %522, label %514, label %454
}
define i64 @write_rows(i64 %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5, i64 %6, ptr %7, i64 %8) nounwind {
  %10 = alloca i64, align 8
  %11 = add i64 %0, 40
  %12 = inttoptr i64 %11 to ptr
  store i64 0, ptr %12, align 8
  %13 = add i64 %0, 112
  %14 = inttoptr i64 %13 to ptr
  %15 = load i64, ptr %14, align 8
  %16 = add i64 %0, 48
  %17 = inttoptr i64 %16 to ptr
  store i64 %15, ptr %17, align 8
  %18 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %19 = ptrtoint ptr %18 to i64
  %20 = add i64 %0, 32
  %21 = inttoptr i64 %20 to ptr
  %22 = load i64, ptr %21, align 8
  %23 = add i64 %22, 168
  %24 = inttoptr i64 %23 to ptr
  %25 = load i64, ptr %24, align 8
  %26 = sub nsw i64 %19, %25
  %27 = add i64 %0, 128
  %28 = inttoptr i64 %27 to ptr
  store i64 %26, ptr %28, align 8
  %29 = add nsw i64 %8, -1
  %30 = icmp slt i64 %8, 2
  %31 = select i1 %30, i64 0, i64 %29
  %32 = icmp sgt i64 %31, 0
  br i1 %32, label %33, label %47
33:
  %34 = add nsw i64 %6, %5
  br label %35
35:
  %36 = phi i64 [ 0, %33 ], [ %37, %35 ]
  %37 = add nuw nsw i64 %36, 1
  %38 = mul nsw i64 %36, %4
  %39 = add nsw i64 %38, %2
  %40 = getelementptr i64, ptr %7, i64 %36
  %41 = load i64, ptr %40, align 8
  %42 = add nsw i64 %41, %5
  store i64 0, ptr %10, align 8
  call fastcc void @0(ptr %10, i64 %0, i64 %1, i64 %39, i64 %3, i64 %42, i64 %34)
  %43 = load i64, ptr %10, align 8
  %44 = sub nsw i64 %43, %5
  %45 = getelementptr i8, ptr %40, i64 8
  store i64 %44, ptr %45, align 8
  %46 = icmp eq i64 %37, %31
  br i1 %46, label %47, label %35
47:
  %48 = tail call i64 @llvm.smin.i64(i64 %8, i64 0)
  %49 = getelementptr i64, ptr %7, i64 %29
  %50 = getelementptr i64, ptr %49, i64 %48
  %51 = load i64, ptr %50, align 8
  %52 = icmp slt i64 %51, %6
  %53 = zext i1 %52 to i64
  ret i64 %53
}
define internal fastcc void @1(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = alloca i64, align 8
  %7 = alloca i64, align 8
  %8 = alloca i64, align 8
  store i64 0, ptr %8, align 8
  %9 = alloca i64, align 8
  store i64 0, ptr %9, align 8
  %10 = icmp slt i64 %4, 1
  br i1 %10, label %511, label %11
11:
  %12 = add i64 %1, 48
  %13 = inttoptr i64 %12 to ptr
  %14 = add i64 %1, 40
  %15 = inttoptr i64 %14 to ptr
  %16 = add i64 %1, 32
  %17 = inttoptr i64 %16 to ptr
  %18 = add i64 %1, 352
  %19 = inttoptr i64 %18 to ptr
  %20 = add i64 %1, 360
  %21 = inttoptr i64 %20 to ptr
  %22 = add i64 %1, 368
  %23 = inttoptr i64 %22 to ptr
  %24 = add i64 %2, 24
  %25 = inttoptr i64 %24 to ptr
  %26 = inttoptr i64 %2 to ptr
  %27 = add i64 %2, 8
  %28 = inttoptr i64 %27 to ptr
  br label %516
29:
  %30 = phi i8 [ %41, %29 ], [ %521, %516 ]
  %31 = phi i64 [ %39, %29 ], [ %517, %516 ]
  %32 = phi i64 [ %37, %29 ], [ 0, %516 ]
  %33 = phi i64 [ %38, %29 ], [ 0, %516 ]
  %34 = and i8 %30, 127
  %35 = zext nneg i8 %34 to i64
  %36 = shl i64 %35, %33
  %37 = or i64 %36, %32
  %38 = add nuw nsw i64 %33, 7
  %39 = add nsw i64 %31, 1
  %40 = inttoptr i64 %39 to ptr
  %41 = load i8, ptr %40, align 1
  %42 = icmp slt i8 %41, 0
  br i1 %42, label %29, label %43
43:
  %44 = phi i8 [ %521, %516 ], [ %41, %29 ]
  %45 = phi i64 [ %517, %516 ], [ %39, %29 ]
  %46 = phi i64 [ 0, %516 ], [ %37, %29 ]
  %47 = phi i64 [ 0, %516 ], [ %38, %29 ]
  %48 = zext nneg i8 %44 to i64
  %49 = shl i64 %48, %47
  %50 = or i64 %49, %46
  %51 = add nsw i64 %45, 1
  %52 = load i64, ptr %13, align 8
  %53 = and i64 %50, 3
  %54 = icmp ne i64 %53, 0
  %55 = icmp eq i64 %50, 0
  %56 = or i1 %55, %54
  br i1 %56, label %57, label %61
57:
  %58 = trunc i64 %50 to i32
  %59 = inttoptr i64 %52 to ptr
  store i32 %58, ptr %59, align 4
  %60 = add nsw i64 %52, 4
  store i64 %60, ptr %13, align 8
  br label %513
61:
  %62 = and i64 %50, 4
  %63 = icmp eq i64 %62, 0
  br i1 %63, label %484, label %64
64:
  %65 = lshr i64 %50, 3
  %66 = and i64 %65, 1
  %67 = ashr i64 %50, 4
  %68 = add nsw i64 %66, %67
  store i64 0, ptr %8, align 8
  call fastcc void @1(ptr %8, i64 %1, i64 %2, i64 %51, i64 %68)
  %69 = load i64, ptr %8, align 8
  %70 = load i64, ptr %15, align 8
  %71 = icmp eq i64 %70, 0
  br i1 %71, label %74, label %72
72:
  %73 = inttoptr i64 %52 to ptr
  br label %480
74:
  %75 = shl nuw nsw i64 %66, 2
  %76 = add nsw i64 %75, %52
  %77 = inttoptr i64 %52 to ptr
  %78 = load i32, ptr %77, align 4
  %79 = zext i32 %78 to i64
  %80 = mul nuw nsw i64 %66, %79
  %81 = load i64, ptr %17, align 8
  %82 = load i64, ptr %13, align 8
  %83 = sub nsw i64 %82, %76
  %84 = ashr i64 %83, 2
  store i64 %76, ptr %13, align 8
  %85 = shl i64 %84, 32
  %86 = or disjoint i64 %85, %80
  %87 = xor i64 %86, -7046029254386353131
  %88 = icmp sgt i64 %84, 3
  br i1 %88, label %89, label %112
89:
  %90 = add i64 %76, 8
  %91 = add nsw i64 %84, -8
  br label %92
92:
  %93 = phi i64 [ %109, %92 ], [ %87, %89 ]
  %94 = phi i64 [ %110, %92 ], [ 0, %89 ]
  %95 = shl i64 %94, 2
  %96 = add i64 %95, %76
  %97 = inttoptr i64 %96 to ptr
  %98 = load i64, ptr %97, align 4
  %99 = xor i64 %98, -6884282663029611473
  %100 = add i64 %90, %95
  %101 = inttoptr i64 %100 to ptr
  %102 = load i64, ptr %101, align 4
  %103 = xor i64 %102, %93
  %104 = zext i64 %99 to i128
  %105 = zext i64 %103 to i128
  %106 = mul nuw i128 %105, %104
  %107 = lshr i128 %106, 64
  %108 = xor i128 %107, %106
  %109 = trunc i128 %108 to i64
  %110 = add nuw nsw i64 %94, 4
  %111 = icmp sgt i64 %94, %91
  br i1 %111, label %112, label %92
112:
  %113 = phi i64 [ %87, %74 ], [ %109, %92 ]
  %114 = phi i64 [ 0, %74 ], [ %110, %92 ]
  %115 = icmp slt i64 %114, %84
  br i1 %115, label %116, label %133
116:
  %117 = phi i64 [ %130, %116 ], [ %113, %112 ]
  %118 = phi i64 [ %131, %116 ], [ %114, %112 ]
  %119 = add i64 %118, %66
  %120 = shl i64 %119, 2
  %121 = add i64 %120, %52
  %122 = inttoptr i64 %121 to ptr
  %123 = load i32, ptr %122, align 4
  %124 = zext i32 %123 to i64
  %125 = xor i64 %117, %124
  %126 = zext i64 %125 to i128
  %127 = mul nuw i128 %126, 15485907386658061715
  %128 = lshr i128 %127, 64
  %129 = xor i128 %128, %127
  %130 = trunc i128 %129 to i64
  %131 = add nuw nsw i64 %118, 1
  %132 = icmp eq i64 %131, %84
  br i1 %132, label %133, label %116
133:
  %134 = phi i64 [ %113, %112 ], [ %130, %116 ]
  %135 = zext i64 %134 to i128
  %136 = mul nuw i128 %135, 15485907386658061715
  %137 = lshr i128 %136, 64
  %138 = xor i128 %137, %136
  %139 = trunc i128 %138 to i64
  %140 = and i64 %139, 4294967295
  %141 = add i64 %81, 120
  %142 = inttoptr i64 %141 to ptr
  %143 = load i64, ptr %142, align 8
  %144 = lshr i64 %140, 24
  %145 = shl nuw nsw i64 %144, 3
  %146 = add i64 %145, %143
  %147 = inttoptr i64 %146 to ptr
  %148 = load atomic i64, ptr %147 acquire, align 8
  %149 = add i64 %81, 80
  %150 = inttoptr i64 %149 to ptr
  %151 = load i64, ptr %150, align 8
  %152 = or disjoint i64 %145, 2048
  %153 = add nsw i64 %148, -8
  %154 = shl i64 %152, %153
  %155 = add nsw i64 %154, %151
  %156 = shl nsw i64 -1, %153
  %157 = xor i64 %156, -1
  %158 = and i64 %140, %157
  %159 = shl nuw nsw i64 %158, 3
  %160 = add i64 %155, %159
  %161 = inttoptr i64 %160 to ptr
  %162 = load atomic i64, ptr %161 acquire, align 8
  %163 = icmp eq i64 %162, 0
  br i1 %163, label %164, label %420
164:
  store i64 0, ptr %6, align 8
  store i64 0, ptr %7, align 8
  %165 = load i64, ptr %15, align 8
  %166 = icmp eq i64 %165, 0
  br i1 %166, label %167, label %418
167:
  %168 = load i64, ptr %17, align 8
  %169 = and i64 %83, -4
  %170 = add nsw i64 %169, 7
  %171 = and i64 %170, -8
  %172 = add nsw i64 %171, 8
  %173 = add i64 %168, 416
  %174 = inttoptr i64 %173 to ptr
  %175 = load i64, ptr %174, align 8
  %176 = icmp eq i64 %175, 0
  br i1 %176, label %328, label %177
177:
  %178 = add i64 %168, 96
  %179 = inttoptr i64 %178 to ptr
  %180 = load i64, ptr %179, align 8
  %181 = shl nuw nsw i64 %144, 7
  %182 = or disjoint i64 %181, 8
  %183 = add i64 %182, %180
  %184 = add i64 %168, 104
  %185 = inttoptr i64 %184 to ptr
  %186 = load i64, ptr %185, align 8
  %187 = inttoptr i64 %186 to ptr
  %188 = tail call i64 %187(i64 %183)
  %189 = add i64 %168, 120
  %190 = inttoptr i64 %189 to ptr
  %191 = load i64, ptr %190, align 8
  %192 = add i64 %191, %145
  %193 = inttoptr i64 %192 to ptr
  %194 = load atomic i64, ptr %193 acquire, align 8
  %195 = add i64 %168, 80
  %196 = inttoptr i64 %195 to ptr
  %197 = load i64, ptr %196, align 8
  %198 = add nsw i64 %194, -8
  %199 = shl i64 %152, %198
  %200 = add nsw i64 %199, %197
  %201 = shl nsw i64 -1, %198
  %202 = xor i64 %201, -1
  %203 = and i64 %140, %202
  %204 = shl nuw nsw i64 %203, 3
  %205 = add i64 %204, %200
  %206 = inttoptr i64 %205 to ptr
  %207 = load atomic i64, ptr %206 acquire, align 8
  %208 = icmp eq i64 %207, 0
  br i1 %208, label %209, label %361
209:
  %210 = load i64, ptr %17, align 8
  %211 = icmp slt i64 %84, 1
  br i1 %211, label %212, label %301
212:
  %213 = phi i64 [ %80, %209 ], [ %314, %301 ]
  %214 = load i64, ptr %19, align 8
  %215 = icmp eq i64 %80, 0
  %216 = select i1 %215, i64 0, i64 8
  %217 = and i64 %214, 8
  %218 = xor i64 %217, %216
  %219 = add nsw i64 %218, %214
  %220 = add nsw i64 %219, %172
  %221 = load i64, ptr %21, align 8
  %222 = icmp sgt i64 %220, %221
  br i1 %222, label %229, label %223
223:
  %224 = load i64, ptr %23, align 8
  %225 = add i64 %210, 128
  %226 = inttoptr i64 %225 to ptr
  %227 = load i64, ptr %226, align 8
  %228 = icmp eq i64 %224, %227
  br label %229
229:
  %230 = phi i1 [ %228, %223 ], [ false, %212 ]
  %231 = icmp sgt i64 %171, 1023
  br i1 %231, label %236, label %232
232:
  %233 = shl nuw nsw i64 %213, 1
  %234 = icmp sgt i64 %233, %219
  %235 = select i1 %230, i1 %234, i1 false
  br i1 %235, label %236, label %265
236:
  %237 = add nsw i64 %171, 16
  %238 = add i64 %210, 512
  %239 = inttoptr i64 %238 to ptr
  %240 = load atomic i64, ptr %239 acquire, align 8
  %241 = add nsw i64 %240, %237
  %242 = add i64 %210, 88
  %243 = inttoptr i64 %242 to ptr
  %244 = load atomic i64, ptr %243 acquire, align 8
  %245 = shl i64 8, %244
  %246 = add nsw i64 %241, %245
  %247 = add i64 %210, 136
  %248 = inttoptr i64 %247 to ptr
  %249 = load i64, ptr %248, align 8
  %250 = icmp sgt i64 %246, %249
  br i1 %250, label %321, label %251
251:
  %252 = atomicrmw add ptr %239, i64 %237 acq_rel, align 8
  %253 = freeze i64 %252
  %254 = add nsw i64 %253, %237
  %255 = load atomic i64, ptr %243 acquire, align 8
  %256 = shl i64 8, %255
  %257 = add nsw i64 %254, %256
  %258 = load i64, ptr %248, align 8
  %259 = icmp sgt i64 %257, %258
  br i1 %259, label %321, label %260
260:
  %261 = icmp eq i64 %253, 0
  %262 = and i64 %253, 8
  %263 = xor i64 %262, %216
  %264 = add nsw i64 %263, %253
  br i1 %261, label %321, label %316
265:
  br i1 %230, label %298, label %266
266:
  %267 = add i64 %210, 512
  %268 = inttoptr i64 %267 to ptr
  %269 = load atomic i64, ptr %268 acquire, align 8
  %270 = add nsw i64 %269, 4096
  %271 = add i64 %210, 88
  %272 = inttoptr i64 %271 to ptr
  %273 = load atomic i64, ptr %272 acquire, align 8
  %274 = shl i64 8, %273
  %275 = add nsw i64 %270, %274
  %276 = add i64 %210, 136
  %277 = inttoptr i64 %276 to ptr
  %278 = load i64, ptr %277, align 8
  %279 = icmp sgt i64 %275, %278
  br i1 %279, label %321, label %280
280:
  %281 = atomicrmw add ptr %268, i64 4096 acq_rel, align 8
  %282 = add nsw i64 %281, 4096
  %283 = load atomic i64, ptr %272 acquire, align 8
  %284 = shl i64 8, %283
  %285 = add nsw i64 %284, %282
  %286 = load i64, ptr %277, align 8
  %287 = icmp sgt i64 %285, %286
  %288 = icmp eq i64 %281, 0
  %289 = or i1 %288, %287
  br i1 %289, label %321, label %290
290:
  %291 = and i64 %281, 8
  %292 = xor i64 %291, %216
  %293 = add nsw i64 %292, %281
  store i64 %282, ptr %21, align 8
  %294 = add i64 %210, 128
  %295 = inttoptr i64 %294 to ptr
  %296 = load i64, ptr %295, align 8
  store i64 %296, ptr %23, align 8
  %297 = add nsw i64 %293, %172
  br label %298
298:
  %299 = phi i64 [ %297, %290 ], [ %220, %265 ]
  %300 = phi i64 [ %293, %290 ], [ %219, %265 ]
  store i64 %299, ptr %19, align 8
  br label %316
301:
  %302 = phi i64 [ %314, %301 ], [ %80, %209 ]
  %303 = phi i64 [ %304, %301 ], [ 0, %209 ]
  %304 = add nuw nsw i64 %303, 1
  %305 = add nuw nsw i64 %303, %66
  %306 = shl i64 %305, 2
  %307 = add i64 %306, %52
  %308 = inttoptr i64 %307 to ptr
  %309 = load i32, ptr %308, align 4
  %310 = zext i32 %309 to i64
  %311 = and i64 %310, 3
  %312 = icmp eq i64 %311, 0
  %313 = tail call i64 @llvm.smax.i64(i64 %310, i64 %302)
  %314 = select i1 %312, i64 %313, i64 %302
  %315 = icmp eq i64 %84, %304
  br i1 %315, label %212, label %301
316:
  %317 = phi i64 [ %264, %260 ], [ %300, %298 ]
  %318 = icmp eq i64 %317, 0
  br i1 %318, label %321, label %319
319:
  store i64 0, ptr %6, align 8
  call fastcc void @2(ptr %6, i64 %168, i64 %317, i64 %76, i64 %84, i64 %80, i64 %140)
  %320 = load i64, ptr %6, align 8
  br label %321
321:
  %322 = phi i64 [ %320, %319 ], [ 0, %316 ], [ 0, %251 ], [ %367, %416 ], [ 0, %280 ], [ 0, %260 ], [ 0, %236 ], [ 0, %266 ]
  %323 = add i64 %168, 112
  %324 = inttoptr i64 %323 to ptr
  %325 = load i64, ptr %324, align 8
  %326 = inttoptr i64 %325 to ptr
  %327 = tail call i64 %326(i64 %183)
  br label %349
328:
  %329 = add i64 %168, 512
  %330 = inttoptr i64 %329 to ptr
  %331 = load i64, ptr %330, align 8
  %332 = icmp eq i64 %80, 0
  %333 = select i1 %332, i64 0, i64 8
  %334 = and i64 %331, 8
  %335 = xor i64 %334, %333
  %336 = add nsw i64 %335, %331
  %337 = add nsw i64 %336, %172
  %338 = add i64 %168, 88
  %339 = inttoptr i64 %338 to ptr
  %340 = load atomic i64, ptr %339 acquire, align 8
  %341 = shl i64 8, %340
  %342 = add nsw i64 %337, %341
  %343 = add i64 %168, 136
  %344 = inttoptr i64 %343 to ptr
  %345 = load i64, ptr %344, align 8
  %346 = icmp sgt i64 %342, %345
  br i1 %346, label %352, label %347
347:
  store i64 0, ptr %7, align 8
  call fastcc void @2(ptr %7, i64 %168, i64 %336, i64 %76, i64 %84, i64 %80, i64 %140)
  %348 = load i64, ptr %7, align 8
  store atomic i64 %337, ptr %330 release, align 8
  br label %349
349:
  %350 = phi i64 [ %322, %321 ], [ %348, %347 ]
  %351 = icmp eq i64 %350, 0
  br i1 %351, label %352, label %418
352:
  %353 = add i64 %168, 144
  %354 = inttoptr i64 %353 to ptr
  store i64 1, ptr %354, align 8
  %355 = add i64 %168, 64
  %356 = inttoptr i64 %355 to ptr
  store i64 1, ptr %356, align 8
  %357 = add i64 %168, 72
  %358 = inttoptr i64 %357 to ptr
  %359 = load i64, ptr %358, align 8
  %360 = inttoptr i64 %359 to ptr
  store i64 1, ptr %360, align 8
  store i64 2, ptr %15, align 8
  br label %418
361:
  %362 = phi i64 [ %414, %408 ], [ %207, %177 ]
  %363 = phi i64 [ %410, %408 ], [ %203, %177 ]
  %364 = lshr i64 %362, 32
  %365 = icmp eq i64 %364, %140
  br i1 %365, label %366, label %408
366:
  %367 = and i64 %362, 4294967295
  %368 = shl nuw nsw i64 %367, 1
  %369 = add nsw i64 %368, %168
  %370 = inttoptr i64 %369 to ptr
  %371 = load i32, ptr %370, align 4
  %372 = lshr i32 %371, 1
  %373 = zext nneg i32 %372 to i64
  %374 = icmp eq i64 %84, %373
  br i1 %374, label %375, label %408
375:
  %376 = and i64 %362, 7
  %377 = icmp eq i64 %376, 4
  br i1 %377, label %378, label %383
378:
  %379 = add i64 %369, 4
  %380 = inttoptr i64 %379 to ptr
  %381 = load i32, ptr %380, align 4
  %382 = zext i32 %381 to i64
  br label %383
383:
  %384 = phi i64 [ %382, %378 ], [ 0, %375 ]
  %385 = icmp eq i64 %384, %80
  br i1 %385, label %386, label %408
386:
  %387 = add nsw i64 %369, 8
  br label %388
388:
  %389 = phi i64 [ 0, %386 ], [ %406, %405 ]
  %390 = shl nsw i64 %389, 2
  %391 = add nsw i64 %387, %390
  %392 = add nsw i64 %390, %76
  %393 = inttoptr i64 %391 to ptr
  %394 = load <8 x i32>, ptr %393, align 4
  %395 = inttoptr i64 %392 to ptr
  %396 = load <8 x i32>, ptr %395, align 4
  %397 = icmp ne <8 x i32> %394, %396
  %398 = bitcast <8 x i1> %397 to i8
  %399 = icmp eq i8 %398, 0
  br i1 %399, label %405, label %400
400:
  %401 = tail call i8 @llvm.cttz.i8(i8 %398, i1 true)
  %402 = zext nneg i8 %401 to i64
  %403 = or disjoint i64 %389, %402
  %404 = icmp slt i64 %403, %84
  br i1 %404, label %408, label %416
405:
  %406 = add nuw nsw i64 %389, 8
  %407 = icmp slt i64 %406, %84
  br i1 %407, label %388, label %416
408:
  %409 = add nuw nsw i64 %363, 1
  %410 = and i64 %409, %202
  %411 = shl i64 %410, 3
  %412 = add i64 %411, %200
  %413 = inttoptr i64 %412 to ptr
  %414 = load atomic i64, ptr %413 acquire, align 8
  %415 = icmp eq i64 %414, 0
  br i1 %415, label %209, label %361
416:
  %417 = icmp eq i64 %367, 0
  br i1 %417, label %209, label %321
418:
  %419 = phi i64 [ 0, %164 ], [ 0, %352 ], [ %350, %349 ]
  br label %477
420:
  %421 = phi i64 [ %473, %467 ], [ %162, %133 ]
  %422 = phi i64 [ %469, %467 ], [ %158, %133 ]
  %423 = lshr i64 %421, 32
  %424 = icmp eq i64 %423, %140
  br i1 %424, label %425, label %467
425:
  %426 = and i64 %421, 4294967295
  %427 = shl nuw nsw i64 %426, 1
  %428 = add nsw i64 %427, %81
  %429 = inttoptr i64 %428 to ptr
  %430 = load i32, ptr %429, align 4
  %431 = lshr i32 %430, 1
  %432 = zext nneg i32 %431 to i64
  %433 = icmp eq i64 %84, %432
  br i1 %433, label %434, label %467
434:
  %435 = and i64 %421, 7
  %436 = icmp eq i64 %435, 4
  br i1 %436, label %437, label %442
437:
  %438 = add i64 %428, 4
  %439 = inttoptr i64 %438 to ptr
  %440 = load i32, ptr %439, align 4
  %441 = zext i32 %440 to i64
  br label %442
442:
  %443 = phi i64 [ %441, %437 ], [ 0, %434 ]
  %444 = icmp eq i64 %443, %80
  br i1 %444, label %445, label %467
445:
  %446 = add nsw i64 %428, 8
  br label %447
447:
  %448 = phi i64 [ 0, %445 ], [ %465, %464 ]
  %449 = shl nsw i64 %448, 2
  %450 = add nsw i64 %446, %449
  %451 = add nsw i64 %449, %76
  %452 = inttoptr i64 %450 to ptr
  %453 = load <8 x i32>, ptr %452, align 4
  %454 = inttoptr i64 %451 to ptr
  %455 = load <8 x i32>, ptr %454, align 4
  %456 = icmp ne <8 x i32> %453, %455
  %457 = bitcast <8 x i1> %456 to i8
  %458 = icmp eq i8 %457, 0
  br i1 %458, label %464, label %459
459:
  %460 = tail call i8 @llvm.cttz.i8(i8 %457, i1 true)
  %461 = zext nneg i8 %460 to i64
  %462 = or disjoint i64 %448, %461
  %463 = icmp slt i64 %462, %84
  br i1 %463, label %467, label %475
464:
  %465 = add nuw nsw i64 %448, 8
  %466 = icmp slt i64 %465, %84
  br i1 %466, label %447, label %475
467:
  %468 = add nuw nsw i64 %422, 1
  %469 = and i64 %468, %157
  %470 = shl i64 %469, 3
  %471 = add i64 %470, %155
  %472 = inttoptr i64 %471 to ptr
  %473 = load atomic i64, ptr %472 acquire, align 8
  %474 = icmp eq i64 %473, 0
  br i1 %474, label %164, label %420
475:
  %476 = icmp eq i64 %426, 0
  br i1 %476, label %164, label %477
477:
  %478 = phi i64 [ %426, %475 ], [ %419, %418 ]
  %479 = trunc i64 %478 to i32
  br label %480
480:
  %481 = phi ptr [ %73, %72 ], [ %77, %477 ]
  %482 = phi i32 [ 0, %72 ], [ %479, %477 ]
  store i32 %482, ptr %481, align 4
  %483 = add nsw i64 %52, 4
  store i64 %483, ptr %13, align 8
  br label %513
484:
  %485 = load i64, ptr %25, align 8
  %486 = add i64 %485, %50
  %487 = inttoptr i64 %486 to ptr
  %488 = load atomic i64, ptr %487 acquire, align 8
  %489 = icmp eq i64 %488, 0
  br i1 %489, label %495, label %490
490:
  %491 = load i64, ptr %13, align 8
  %492 = trunc i64 %488 to i32
  %493 = inttoptr i64 %491 to ptr
  store i32 %492, ptr %493, align 4
  %494 = add nsw i64 %491, 4
  store i64 %494, ptr %13, align 8
  br label %513
495:
  %496 = load i64, ptr %26, align 8
  %497 = load i64, ptr %28, align 8
  %498 = ashr exact i64 %50, 1
  %499 = add i64 %497, %498
  %500 = inttoptr i64 %499 to ptr
  %501 = load i32, ptr %500, align 4
  %502 = zext i32 %501 to i64
  %503 = add i64 %496, 1
  %504 = add i64 %503, %502
  store i64 0, ptr %9, align 8
  call fastcc void @1(ptr %9, i64 %1, i64 %2, i64 %504, i64 1)
  %505 = load i64, ptr %25, align 8
  %506 = inttoptr i64 %52 to ptr
  %507 = load i32, ptr %506, align 4
  %508 = zext i32 %507 to i64
  %509 = add i64 %505, %50
  %510 = inttoptr i64 %509 to ptr
  store atomic i64 %508, ptr %510 release, align 8
  br label %513
511:
  %512 = phi i64 [ %3, %5 ], [ %514, %513 ]
  store i64 %512, ptr %0, align 8
  ret void
513:
  %514 = phi i64 [ %51, %57 ], [ %69, %480 ], [ %51, %490 ], [ %51, %495 ]
  %515 = icmp sgt i64 %518, 1
  br i1 %515, label %516, label %511
516:
  %517 = phi i64 [ %3, %11 ], [ %514, %513 ]
  %518 = phi i64 [ %4, %11 ], [ %519, %513 ]
  %519 = add nsw i64 %518, -1
  %520 = inttoptr i64 %517 to ptr
  %521 = load i8, ptr %520, align 1
  %522 = icmp slt i8 %521, 0
  br i1 %522, label %29, label %43
}
define internal fastcc void @2(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5, i64 %6) nounwind {
  %8 = add nsw i64 %2, %1
  %9 = icmp eq i64 %5, 0
  br i1 %9, label %17, label %10
10:
  %11 = shl nuw nsw i64 %5, 1
  %12 = add nsw i64 %11, %1
  %13 = inttoptr i64 %12 to ptr
  %14 = load i32, ptr %13, align 4
  %15 = and i32 %14, 1
  %16 = zext nneg i32 %15 to i64
  br label %72
17:
  %18 = icmp slt i64 %4, 1
  br i1 %18, label %19, label %46
19:
  %20 = icmp eq i64 %4, 0
  br i1 %20, label %21, label %25
21:
  %22 = inttoptr i64 %8 to ptr
  store i32 1, ptr %22, align 4
  %23 = add i64 %8, 4
  %24 = inttoptr i64 %23 to ptr
  store i32 14, ptr %24, align 4
  br label %85
25:
  %26 = phi i64 [ 14, %19 ], [ %70, %46 ]
  %27 = inttoptr i64 %3 to ptr
  %28 = load i32, ptr %27, align 4
  %29 = icmp eq i32 %28, 3
  br i1 %29, label %30, label %41
30:
  %31 = shl nsw i64 %4, 2
  %32 = add i64 %3, -4
  %33 = add i64 %32, %31
  %34 = inttoptr i64 %33 to ptr
  %35 = load i32, ptr %34, align 4
  %36 = zext i32 %35 to i64
  %37 = shl nsw i64 %4, 1
  %38 = and i64 %37, 4294967294
  %39 = or disjoint i64 %38, 1
  %40 = icmp eq i64 %39, %36
  br label %41
41:
  %42 = phi i1 [ %40, %30 ], [ false, %25 ]
  %43 = icmp eq i64 %26, 1
  %44 = select i1 %42, i1 %43, i1 false
  %45 = zext i1 %44 to i64
  br label %72
46:
  %47 = phi i64 [ %70, %46 ], [ 14, %17 ]
  %48 = phi i64 [ %49, %46 ], [ 0, %17 ]
  %49 = add nuw nsw i64 %48, 1
  %50 = shl i64 %48, 2
  %51 = add i64 %50, %3
  %52 = inttoptr i64 %51 to ptr
  %53 = load i32, ptr %52, align 4
  %54 = zext i32 %53 to i64
  %55 = and i64 %54, 1
  %56 = icmp ne i64 %55, 0
  %57 = and i64 %54, 255
  %58 = icmp eq i64 %57, 10
  %59 = or i1 %56, %58
  %60 = and i64 %54, 2
  %61 = icmp eq i64 %60, 0
  %62 = select i1 %61, i64 4, i64 255
  %63 = and i64 %62, %54
  %64 = select i1 %59, i64 1, i64 %63
  %65 = icmp eq i64 %64, %47
  %66 = icmp eq i64 %64, 14
  %67 = or i1 %65, %66
  %68 = icmp eq i64 %47, 14
  %69 = select i1 %68, i64 %64, i64 255
  %70 = select i1 %67, i64 %47, i64 %69
  %71 = icmp eq i64 %4, %49
  br i1 %71, label %25, label %46
72:
  %73 = phi i64 [ %16, %10 ], [ %45, %41 ]
  %74 = phi i64 [ %5, %10 ], [ %26, %41 ]
  %75 = shl nsw i64 %4, 1
  %76 = or i64 %73, %75
  %77 = trunc i64 %76 to i32
  %78 = inttoptr i64 %8 to ptr
  store i32 %77, ptr %78, align 4
  %79 = trunc nuw i64 %74 to i32
  %80 = add i64 %8, 4
  %81 = inttoptr i64 %80 to ptr
  store i32 %79, ptr %81, align 4
  %82 = icmp slt i64 %4, 1
  br i1 %82, label %85, label %83
83:
  %84 = add nsw i64 %8, 8
  br label %244
85:
  %86 = add nsw i64 %8, 256
  %87 = inttoptr i64 %86 to ptr
  tail call void @llvm.prefetch.p0(ptr %87, i32 0, i32 3, i32 1)
  %88 = ashr i64 %2, 1
  %89 = lshr i64 %6, 24
  %90 = add i64 %1, 120
  %91 = inttoptr i64 %90 to ptr
  %92 = load i64, ptr %91, align 8
  %93 = shl nuw nsw i64 %89, 3
  %94 = add i64 %92, %93
  %95 = inttoptr i64 %94 to ptr
  %96 = load i64, ptr %95, align 8
  %97 = add i64 %1, 96
  %98 = inttoptr i64 %97 to ptr
  %99 = load i64, ptr %98, align 8
  %100 = shl nuw nsw i64 %89, 7
  %101 = add nsw i64 %99, %100
  %102 = inttoptr i64 %101 to ptr
  %103 = load i64, ptr %102, align 8
  %104 = add nsw i64 %103, 1
  %105 = shl nsw i64 %104, 1
  %106 = add nsw i64 %96, -8
  %107 = shl nuw i64 1, %106
  %108 = icmp sgt i64 %105, %107
  br i1 %108, label %113, label %109
109:
  %110 = add i64 %1, 80
  %111 = inttoptr i64 %110 to ptr
  %112 = or disjoint i64 %93, 2048
  br label %209
113:
  %114 = shl i64 16, %96
  %115 = add i64 %1, 136
  %116 = inttoptr i64 %115 to ptr
  %117 = load i64, ptr %116, align 8
  %118 = icmp sgt i64 %114, %117
  br i1 %118, label %254, label %119
119:
  %120 = add i64 %1, 80
  %121 = inttoptr i64 %120 to ptr
  %122 = load i64, ptr %121, align 8
  %123 = or disjoint i64 %93, 2048
  %124 = shl i64 %123, %106
  %125 = add nsw i64 %122, %124
  %126 = icmp eq i64 %106, 63
  %127 = select i1 %126, i64 0, i64 %107
  %128 = icmp sgt i64 %127, 0
  br i1 %128, label %129, label %150
129:
  %130 = add nsw i64 %96, -7
  %131 = shl i64 %123, %130
  %132 = shl nsw i64 -1, %130
  %133 = xor i64 %132, -1
  br label %173
134:
  %135 = load i64, ptr %121, align 8
  %136 = add nsw i64 %135, %131
  %137 = lshr i64 %179, 32
  %138 = and i64 %137, %133
  %139 = shl nuw nsw i64 %138, 3
  %140 = add i64 %136, %139
  %141 = inttoptr i64 %140 to ptr
  %142 = load i64, ptr %141, align 8
  %143 = icmp eq i64 %142, 0
  br i1 %143, label %190, label %181
144:
  %145 = icmp eq i64 %175, %127
  br i1 %145, label %146, label %173
146:
  %147 = load i64, ptr %91, align 8
  %148 = add i64 %147, %93
  %149 = inttoptr i64 %148 to ptr
  br label %150
150:
  %151 = phi ptr [ %149, %146 ], [ %95, %119 ]
  %152 = atomicrmw add ptr %151, i64 1 acq_rel, align 8
  %153 = add nsw i64 %96, 1
  br label %192
154:
  %155 = add i64 %1, 88
  %156 = inttoptr i64 %155 to ptr
  store atomic i64 %207, ptr %156 release, align 8
  %157 = icmp sgt i64 %202, %96
  %158 = icmp sgt i64 %96, 12
  %159 = and i1 %158, %157
  br i1 %159, label %160, label %209
160:
  %161 = load i64, ptr %121, align 8
  %162 = shl i64 2048, %106
  %163 = add nsw i64 %161, %162
  %164 = add i64 %1, 152
  %165 = inttoptr i64 %164 to ptr
  %166 = load i64, ptr %165, align 8
  %167 = shl i64 8, %96
  %168 = add i64 %1, 160
  %169 = inttoptr i64 %168 to ptr
  %170 = load i64, ptr %169, align 8
  %171 = inttoptr i64 %166 to ptr
  %172 = tail call i64 %171(i64 %163, i64 %167, i64 %170)
  br label %209
173:
  %174 = phi i64 [ 0, %129 ], [ %175, %144 ]
  %175 = add nuw nsw i64 %174, 1
  %176 = shl i64 %174, 3
  %177 = add i64 %125, %176
  %178 = inttoptr i64 %177 to ptr
  %179 = load i64, ptr %178, align 8
  %180 = icmp eq i64 %179, 0
  br i1 %180, label %144, label %134
181:
  %182 = phi i64 [ %184, %181 ], [ %138, %134 ]
  %183 = add nuw nsw i64 %182, 1
  %184 = and i64 %183, %133
  %185 = shl i64 %184, 3
  %186 = add i64 %185, %136
  %187 = inttoptr i64 %186 to ptr
  %188 = load i64, ptr %187, align 8
  %189 = icmp eq i64 %188, 0
  br i1 %189, label %190, label %181
190:
  %191 = phi ptr [ %141, %134 ], [ %187, %181 ]
  store atomic i64 %179, ptr %191 release, align 8
  br label %144
192:
  %193 = phi i64 [ %153, %150 ], [ %207, %192 ]
  %194 = phi i64 [ %153, %150 ], [ %202, %192 ]
  %195 = phi i64 [ 0, %150 ], [ %196, %192 ]
  %196 = add nuw nsw i64 %195, 1
  %197 = shl i64 %195, 3
  %198 = load i64, ptr %91, align 8
  %199 = add i64 %198, %197
  %200 = inttoptr i64 %199 to ptr
  %201 = load atomic i64, ptr %200 acquire, align 8
  %202 = tail call i64 @llvm.smin.i64(i64 %201, i64 %194)
  %203 = load i64, ptr %91, align 8
  %204 = add i64 %203, %197
  %205 = inttoptr i64 %204 to ptr
  %206 = load atomic i64, ptr %205 acquire, align 8
  %207 = tail call i64 @llvm.smax.i64(i64 %206, i64 %193)
  %208 = icmp eq i64 %196, 256
  br i1 %208, label %154, label %192
209:
  %210 = phi i64 [ %112, %109 ], [ %123, %154 ], [ %123, %160 ]
  %211 = phi ptr [ %111, %109 ], [ %121, %154 ], [ %121, %160 ]
  %212 = phi i64 [ %96, %109 ], [ %153, %154 ], [ %153, %160 ]
  %213 = load i64, ptr %98, align 8
  %214 = add nsw i64 %213, %100
  %215 = inttoptr i64 %214 to ptr
  store i64 %104, ptr %215, align 8
  %216 = load i64, ptr %211, align 8
  %217 = add nsw i64 %212, -8
  %218 = shl i64 %210, %217
  %219 = add nsw i64 %216, %218
  %220 = shl nuw i64 %6, 32
  %221 = or i64 %220, %88
  %222 = shl nsw i64 -1, %217
  %223 = xor i64 %222, -1
  %224 = lshr i64 %221, 32
  %225 = and i64 %224, %223
  %226 = shl nuw nsw i64 %225, 3
  %227 = add i64 %219, %226
  %228 = inttoptr i64 %227 to ptr
  %229 = load i64, ptr %228, align 8
  %230 = icmp eq i64 %229, 0
  br i1 %230, label %240, label %231
231:
  %232 = phi i64 [ %234, %231 ], [ %225, %209 ]
  %233 = add nuw nsw i64 %232, 1
  %234 = and i64 %233, %223
  %235 = shl i64 %234, 3
  %236 = add i64 %235, %219
  %237 = inttoptr i64 %236 to ptr
  %238 = load i64, ptr %237, align 8
  %239 = icmp eq i64 %238, 0
  br i1 %239, label %240, label %231
240:
  %241 = phi ptr [ %228, %209 ], [ %237, %231 ]
  store atomic i64 %221, ptr %241 release, align 8
  br label %242
242:
  %243 = phi i64 [ %88, %240 ], [ 0, %254 ], [ 0, %258 ]
  store i64 %243, ptr %0, align 8
  ret void
244:
  %245 = phi i64 [ 0, %83 ], [ %246, %244 ]
  %246 = add nuw nsw i64 %245, 1
  %247 = shl i64 %245, 2
  %248 = add i64 %247, %3
  %249 = inttoptr i64 %248 to ptr
  %250 = load i32, ptr %249, align 4
  %251 = add i64 %84, %247
  %252 = inttoptr i64 %251 to ptr
  store i32 %250, ptr %252, align 4
  %253 = icmp eq i64 %246, %4
  br i1 %253, label %85, label %244
254:
  %255 = icmp sgt i64 %4, -2
  br i1 %255, label %256, label %242
256:
  %257 = add nsw i64 %4, 2
  br label %258
258:
  %259 = phi i64 [ %261, %258 ], [ %257, %256 ]
  %260 = phi i64 [ %262, %258 ], [ 0, %256 ]
  %261 = add nsw i64 %259, -1
  %262 = add nuw nsw i64 %260, 1
  %263 = shl i64 %260, 2
  %264 = add i64 %263, %8
  %265 = inttoptr i64 %264 to ptr
  store i32 0, ptr %265, align 4
  %266 = icmp samesign ugt i64 %259, 1
  br i1 %266, label %258, label %242
}
declare void @llvm.prefetch.p0(ptr readonly, i32 immarg, i32 immarg, i32 immarg)
define i64 @read_rows(i64 %0, i64 %1, i64 %2, ptr %3, i64 %4, i64 %5, i64 %6) nounwind {
  %8 = alloca i64, align 8
  %9 = add i64 %0, 40
  %10 = inttoptr i64 %9 to ptr
  store i64 0, ptr %10, align 8
  %11 = add i64 %0, 112
  %12 = inttoptr i64 %11 to ptr
  %13 = load i64, ptr %12, align 8
  %14 = add i64 %0, 48
  %15 = inttoptr i64 %14 to ptr
  store i64 %13, ptr %15, align 8
  %16 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %17 = ptrtoint ptr %16 to i64
  %18 = add i64 %0, 32
  %19 = inttoptr i64 %18 to ptr
  %20 = load i64, ptr %19, align 8
  %21 = add i64 %20, 168
  %22 = inttoptr i64 %21 to ptr
  %23 = load i64, ptr %22, align 8
  %24 = sub nsw i64 %17, %23
  %25 = add i64 %0, 128
  %26 = inttoptr i64 %25 to ptr
  store i64 %24, ptr %26, align 8
  %27 = load i64, ptr %19, align 8
  %28 = add i64 %27, 336
  %29 = inttoptr i64 %28 to ptr
  %30 = load i64, ptr %29, align 8
  %31 = sub nsw i64 %5, %30
  %32 = shl nsw i64 %31, 1
  %33 = load i64, ptr %15, align 8
  %34 = icmp slt i64 %4, 1
  br i1 %34, label %145, label %35
35:
  %36 = ptrtoint ptr %3 to i64
  %37 = shl nsw i64 %5, 3
  %38 = shl nsw i64 %30, 3
  %39 = icmp slt i64 %31, 1
  %40 = icmp ne i64 %6, 0
  %41 = icmp ne i64 %30, 0
  %42 = select i1 %40, i1 %41, i1 false
  %43 = add i64 %0, 192
  %44 = inttoptr i64 %43 to ptr
  %45 = add i64 %0, 184
  %46 = inttoptr i64 %45 to ptr
  %47 = add i64 %0, 56
  %48 = inttoptr i64 %47 to ptr
  %49 = add i64 %0, 64
  %50 = inttoptr i64 %49 to ptr
  %51 = add i64 %0, 88
  %52 = inttoptr i64 %51 to ptr
  br label %135
53:
  %54 = add nsw i64 %140, %38
  br i1 %39, label %144, label %55
55:
  %56 = phi i64 [ %59, %55 ], [ 0, %53 ]
  %57 = phi i64 [ %58, %55 ], [ %31, %53 ]
  %58 = add nsw i64 %57, -1
  %59 = add i64 %56, 8
  %60 = add nsw i64 %56, %54
  %61 = add nsw i64 %56, %33
  %62 = inttoptr i64 %61 to ptr
  %63 = load i64, ptr %62, align 1
  %64 = inttoptr i64 %60 to ptr
  store i64 %63, ptr %64, align 1
  %65 = icmp samesign ugt i64 %57, 1
  br i1 %65, label %55, label %144
66:
  %67 = load i64, ptr %19, align 8
  %68 = add i64 %67, 320
  %69 = inttoptr i64 %68 to ptr
  %70 = load i64, ptr %69, align 8
  %71 = add i64 %67, 312
  %72 = inttoptr i64 %71 to ptr
  %73 = load i64, ptr %72, align 8
  %74 = add i64 %67, 368
  %75 = inttoptr i64 %74 to ptr
  %76 = load i64, ptr %75, align 8
  %77 = icmp eq i64 %76, 0
  br i1 %77, label %95, label %78
78:
  %79 = load i64, ptr %44, align 8
  %80 = shl i64 %70, 2
  %81 = add i64 %80, %54
  %82 = inttoptr i64 %81 to ptr
  %83 = load i32, ptr %82, align 4
  %84 = add i64 %79, %80
  %85 = inttoptr i64 %84 to ptr
  store i32 %83, ptr %85, align 4
  %86 = add i64 %67, 352
  %87 = inttoptr i64 %86 to ptr
  %88 = load i64, ptr %87, align 8
  %89 = add i64 %67, 360
  %90 = inttoptr i64 %89 to ptr
  %91 = load i64, ptr %90, align 8
  %92 = or i64 %91, %73
  %93 = inttoptr i64 %88 to ptr
  %94 = tail call i64 %93(i64 %0, i64 %54, i64 %79, i64 %92)
  br label %95
95:
  %96 = phi i64 [ %79, %78 ], [ %54, %66 ]
  %97 = icmp eq i64 %73, 0
  br i1 %97, label %112, label %98
98:
  %99 = load i64, ptr %46, align 8
  store i64 %96, ptr %48, align 8
  store i64 %99, ptr %50, align 8
  %100 = load i64, ptr %15, align 8
  %101 = load i64, ptr %52, align 8
  %102 = inttoptr i64 %101 to ptr
  %103 = tail call i64 %102(i64 %0, i64 %73)
  %104 = load i64, ptr %10, align 8
  %105 = icmp eq i64 %104, 0
  br i1 %105, label %106, label %110
106:
  %107 = load i64, ptr %15, align 8
  %108 = sub nsw i64 %107, %100
  %109 = ashr i64 %108, 2
  br label %110
110:
  %111 = phi i64 [ %109, %106 ], [ 0, %98 ]
  store i64 %100, ptr %15, align 8
  br label %112
112:
  %113 = phi i64 [ %100, %110 ], [ %96, %95 ]
  %114 = phi i64 [ %111, %110 ], [ %70, %95 ]
  %115 = add i64 %67, 336
  %116 = inttoptr i64 %115 to ptr
  %117 = load i64, ptr %116, align 8
  %118 = shl i64 %117, 3
  %119 = add i64 %140, -8
  %120 = add i64 %119, %118
  %121 = inttoptr i64 %120 to ptr
  store i64 0, ptr %121, align 8
  %122 = icmp slt i64 %114, 1
  br i1 %122, label %133, label %123
123:
  %124 = phi i64 [ %125, %123 ], [ 0, %112 ]
  %125 = add nuw nsw i64 %124, 1
  %126 = shl i64 %124, 2
  %127 = add i64 %126, %113
  %128 = inttoptr i64 %127 to ptr
  %129 = load i32, ptr %128, align 4
  %130 = add i64 %126, %140
  %131 = inttoptr i64 %130 to ptr
  store i32 %129, ptr %131, align 4
  %132 = icmp eq i64 %114, %125
  br i1 %132, label %133, label %123
133:
  %134 = icmp eq i64 %138, %4
  br i1 %134, label %145, label %135
135:
  %136 = phi i64 [ %2, %35 ], [ %141, %133 ]
  %137 = phi i64 [ 0, %35 ], [ %138, %133 ]
  %138 = add nuw nsw i64 %137, 1
  %139 = mul nsw i64 %37, %137
  %140 = add nsw i64 %139, %36
  store i64 0, ptr %8, align 8
  call fastcc void @1(ptr %8, i64 %0, i64 %1, i64 %136, i64 %32)
  %141 = load i64, ptr %8, align 8
  store i64 %33, ptr %15, align 8
  %142 = load i64, ptr %10, align 8
  %143 = icmp eq i64 %142, 0
  br i1 %143, label %53, label %145
144:
  br i1 %42, label %66, label %133
145:
  %146 = load i64, ptr %10, align 8
  ret i64 %146
}
define i64 @find_violation(i64 %0, ptr %1, i64 %2, i64 %3) nounwind {
  %5 = add i64 %0, 40
  %6 = inttoptr i64 %5 to ptr
  store i64 0, ptr %6, align 8
  %7 = add i64 %0, 112
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = add i64 %0, 48
  %11 = inttoptr i64 %10 to ptr
  store i64 %9, ptr %11, align 8
  %12 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %13 = ptrtoint ptr %12 to i64
  %14 = add i64 %0, 32
  %15 = inttoptr i64 %14 to ptr
  %16 = load i64, ptr %15, align 8
  %17 = add i64 %16, 168
  %18 = inttoptr i64 %17 to ptr
  %19 = load i64, ptr %18, align 8
  %20 = sub nsw i64 %13, %19
  %21 = add i64 %0, 128
  %22 = inttoptr i64 %21 to ptr
  store i64 %20, ptr %22, align 8
  %23 = load i64, ptr %15, align 8
  %24 = ptrtoint ptr %1 to i64
  %25 = add i64 %23, 336
  %26 = inttoptr i64 %25 to ptr
  %27 = load i64, ptr %26, align 8
  %28 = tail call i64 @llvm.smax.i64(i64 %2, i64 0)
  %29 = add i64 %0, 184
  %30 = inttoptr i64 %29 to ptr
  %31 = add i64 %0, 56
  %32 = inttoptr i64 %31 to ptr
  %33 = add i64 %0, 64
  %34 = inttoptr i64 %33 to ptr
  %35 = add i64 %23, 272
  %36 = inttoptr i64 %35 to ptr
  %37 = add i64 %0, 88
  %38 = inttoptr i64 %37 to ptr
  br label %39
39:
  %40 = phi i64 [ 0, %4 ], [ %43, %51 ]
  %41 = icmp eq i64 %40, %28
  br i1 %41, label %63, label %42
42:
  %43 = add nuw i64 %40, 1
  %44 = mul i64 %40, %3
  %45 = add i64 %44, %27
  %46 = shl i64 %45, 3
  %47 = add i64 %46, %24
  %48 = load i64, ptr %30, align 8
  store i64 %47, ptr %32, align 8
  store i64 %48, ptr %34, align 8
  %49 = load i64, ptr %36, align 8
  %50 = icmp eq i64 %49, 0
  br i1 %50, label %51, label %54
51:
  %52 = load i64, ptr %6, align 8
  %53 = icmp eq i64 %52, 0
  br i1 %53, label %39, label %63
54:
  %55 = load i64, ptr %38, align 8
  %56 = inttoptr i64 %55 to ptr
  %57 = tail call i64 %56(i64 %0, i64 %49)
  %58 = and i64 %57, -257
  %59 = icmp eq i64 %58, 2
  br i1 %59, label %61, label %60
60:
  store i64 2, ptr %6, align 8
  br label %61
61:
  %62 = icmp eq i64 %57, 258
  br i1 %62, label %51, label %63
63:
  %64 = phi i64 [ %40, %51 ], [ %40, %61 ], [ -1, %39 ]
  ret i64 %64
}
declare i64 @llvm.smin.i64(i64, i64)
declare i8 @llvm.cttz.i8(i8, i1 immarg)
declare i64 @llvm.smax.i64(i64, i64)
